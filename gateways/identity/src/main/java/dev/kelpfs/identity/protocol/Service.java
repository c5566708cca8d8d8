package dev.kelpfs.identity.protocol;

import java.util.Optional;

/** The services that clients call with {@code POST /}. */
public enum Service {
    IAM("iam", "https://iam.amazonaws.com/doc/2010-05-08/"),
    STS("sts", "https://sts.amazonaws.com/doc/2011-06-15/"),
    SNS("sns", "http://sns.amazonaws.com/doc/2010-03-31/");

    private final String code;
    private final String namespace;

    Service(String code, String namespace) {
        this.code = code;
        this.namespace = namespace;
    }

    /** Returns the service name used in signatures and policy actions. */
    public String code() {
        return code;
    }

    /** Returns the XML namespace of the service's responses. */
    public String namespace() {
        return namespace;
    }

    public static Optional<Service> of(String code) {
        return switch (code) {
            case "iam" -> Optional.of(IAM);
            case "sts" -> Optional.of(STS);
            case "sns" -> Optional.of(SNS);
            default -> Optional.empty();
        };
    }
}
