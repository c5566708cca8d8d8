package dev.kelpfs.s3;

import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.action.Call;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.notification.TopicCalls;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.setting.Authorizer;
import dev.kelpfs.s3.signature.Authenticator;
import dev.kelpfs.s3.signature.Authenticator.ServiceSender;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Handles IAM, STS and SNS calls, which clients send to the S3 endpoint as a form {@code POST /}. The signature
 * identifies the service. Thread-safe.
 *
 * <p>Source: docs/protocol/iam.md, Calls.
 */
record IamCalls(IamApi api, TopicCalls topics, Authenticator authenticator, Authorizer access) {
    private static final int MAX_BODY_BYTES = 256 << 10;
    /**
     * Maximum body size of an STS call handled on the event loop. Larger calls contain policies, which are too slow to
     * validate there.
     */
    private static final int MAX_INLINE_STS_BYTES = 4 << 10;

    private static final String STS_VERSION = "2011-06-15";

    /** Returns whether a request is an IAM, STS or SNS call rather than an S3 request. */
    static boolean matches(Request request, ObjectAddress address) {
        boolean isForm = !request.header("content-type").orElse("").startsWith("multipart/");
        return request.method().equals(HttpMethod.POST) && !address.hasBucket() && isForm;
    }

    /** Returns whether a request is a signed STS call, which can usually be served from memory. */
    static boolean isStsCall(Request request) {
        return request.method().equals(HttpMethod.POST)
                && request.rawQuery().isEmpty()
                && request.contentLength() <= MAX_INLINE_STS_BYTES
                && request.header("authorization").orElse("").contains("/sts/aws4_request");
    }

    /**
     * Handles a call. Also renders its errors, because IAM, STS and SNS clients cannot parse S3 error responses.
     *
     * @param unsigned the identity for unsigned calls; an anonymous caller has no permissions
     * @param isOpen whether unsigned calls are treated as coming from an administrator
     */
    Response respond(Request request, QueryParameters query, RequestContext exchange, Identity unsigned, boolean isOpen)
            throws IOException {
        Service service = Service.IAM;
        try {
            byte[] body = body(request);
            Map<String, String> parameters = new HashMap<>();
            for (String name : query.names()) {
                if (!name.startsWith("X-Amz-")) parameters.put(name, query.text(name));
            }
            QueryParameters form = QueryParameters.parse(new String(body, StandardCharsets.UTF_8));
            form.names().forEach(name -> parameters.put(name, form.text(name)));
            if (parameters.getOrDefault("Version", "").equals(STS_VERSION)) service = Service.STS;
            ServiceSender sender = authenticator.authenticate(request, query, body, isOpen);
            service = sender.service().isEmpty()
                    ? service
                    : Service.of(sender.service())
                            .orElseThrow(() -> IamError.NOT_IMPLEMENTED.failure(
                                    "service " + sender.service() + " is not supported; expected s3, iam, sts or sns"));
            Optional<Identity> signer = sender.identity();
            String action = parameters.getOrDefault("Action", "");
            exchange.call(service.code() + ":" + action, signer);
            Call.Signer caller = new Call.Signer(
                    signer.orElse(unsigned), sender.accessKeyId(), sender.sessionToken(), signer.isEmpty() && !isOpen);
            Call call = new Call(
                    service, action, new CallParameters(parameters), caller, key -> access.values(request, key));
            return response(
                    200, service == Service.SNS ? topics(call, exchange.id()) : api.respond(call, exchange.id()));
        } catch (IamException e) {
            return errorResponse(service, e, exchange);
        } catch (S3Exception e) {
            String code = e.error().code();
            String iamCode = code.equals("InvalidAccessKeyId") ? "InvalidClientTokenId" : code;
            return errorResponse(service, new IamException(iamCode, e.status(), e.reason()), exchange);
        }
    }

    private String topics(Call call, String requestId) throws IOException {
        if (call.signer().isAnonymous())
            throw IamError.MISSING_AUTHENTICATION_TOKEN.failure("this call must be signed with an access key");
        return topics.respond(
                new TopicCalls.Call(call.action(), call.form(), call.signer().identity(), call.keys()), requestId);
    }

    private static Response errorResponse(Service service, IamException rejected, RequestContext exchange) {
        exchange.rejected(rejected.code());
        return response(rejected.status(), ResponseDocument.of(service, rejected, exchange.id()));
    }

    private static Response response(int status, String document) {
        return Response.of(status).header("Content-Type", "text/xml").body(document);
    }

    private static byte[] body(Request request) throws IOException {
        long contentLength = request.contentLength();
        int limit = contentLength < 0 || contentLength > MAX_BODY_BYTES ? MAX_BODY_BYTES : (int) contentLength;
        byte[] body = new BodyInputStream(request.body()).readNBytes(limit + 1);
        if (body.length <= MAX_BODY_BYTES) return body;
        throw IamError.VALIDATION_ERROR.failure("the request body exceeds " + MAX_BODY_BYTES + " bytes");
    }
}
