package dev.millrace.pipeline.report;

import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Subscriber;

/**
 * A result of the checks at the end of a run.
 *
 * @param part the connector or job
 * @param fails whether records are missing; if not, the text is a warning
 */
public record Finding(String part, Account.Kind kind, boolean fails, String text) {

    static Finding error(Subscriber part, String text) {
        return new Finding(part.name(), part.kind(), true, part.label() + " " + text);
    }

    static Finding warning(Subscriber part, String text) {
        return new Finding(part.name(), part.kind(), false, part.label() + " " + text);
    }
}
