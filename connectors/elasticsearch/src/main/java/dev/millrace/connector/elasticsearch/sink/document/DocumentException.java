package dev.millrace.connector.elasticsearch.sink.document;

/** A record that can't become a document. The message is the reason only. Has no stack trace, since a wrong topic has many. */
public final class DocumentException extends Exception {

    private final String reason;

    public DocumentException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
