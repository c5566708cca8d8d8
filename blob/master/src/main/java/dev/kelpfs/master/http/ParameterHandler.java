package dev.kelpfs.master.http;

import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import io.netty.handler.codec.http.HttpHeaderNames;

/** Handles a request on the event loop, with its parameters already parsed. */
@FunctionalInterface
interface ParameterHandler {
    int MAX_FORM_BYTES = 64 << 10;

    void handle(Exchange exchange, MasterParameters parameters) throws Exception;

    /** Wraps a handler so that the request's parameters, including any form body, are parsed first. */
    static EventLoopHandler wrap(ParameterHandler handler) {
        return exchange -> {
            Request request = exchange.request();
            if (!hasForm(request)) {
                handler.handle(exchange, MasterParameters.of(request));
                return;
            }
            exchange.collect(MAX_FORM_BYTES, body -> {
                try {
                    handler.handle(exchange, MasterParameters.of(request, body));
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    throw new HttpException(500, String.valueOf(e.getMessage()));
                }
            });
        };
    }

    private static boolean hasForm(Request request) {
        return !request.isRead()
                && request.contentLength() != 0
                && request.header(HttpHeaderNames.CONTENT_TYPE)
                        .filter(MasterParameters::isForm)
                        .isPresent();
    }
}
