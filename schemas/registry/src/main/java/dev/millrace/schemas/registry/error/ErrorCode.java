package dev.millrace.schemas.registry.error;

/** The values of {@code error_code}. The first three digits of a code are its HTTP status. */
public enum ErrorCode {
    BAD_REQUEST(400),
    ROUTE_NOT_FOUND(404),
    SUBJECT_NOT_FOUND(40401),
    VERSION_NOT_FOUND(40402),
    SCHEMA_NOT_FOUND(40403),
    SUBJECT_SOFT_DELETED(40404),
    SUBJECT_NOT_SOFT_DELETED(40405),
    VERSION_SOFT_DELETED(40406),
    VERSION_NOT_SOFT_DELETED(40407),
    SUBJECT_WITHOUT_CONFIG(40408),
    SUBJECT_WITHOUT_MODE(40409),
    METHOD_NOT_ALLOWED(405),
    NOT_ACCEPTABLE(406),
    INCOMPATIBLE_SCHEMA(409),
    UNSUPPORTED_MEDIA_TYPE(415),
    EMPTY_BODY(422),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_COMPATIBILITY_LEVEL(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    REFERENCE_EXISTS(42206),
    ID_DOES_NOT_MATCH(42207),
    INVALID_SUBJECT(42208),
    SCHEMA_TOO_LARGE(42209),
    INVALID_RULE_SET(42210),
    INTERNAL(500),
    STORE_FAILED(50001),
    STORE_TIMED_OUT(50002);

    private final int code;

    ErrorCode(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public int status() {
        return code < 1000 ? code : code / 100;
    }
}
