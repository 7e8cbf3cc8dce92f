package dev.millrace.cli.client;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;

/** Reads the errors of workers that send no code: those of Kafka Connect, and of earlier releases. */
final class KafkaConnectErrors {
    private KafkaConnectErrors() {}

    static Problem read(int status, String message) {
        return Problem.of(code(status, message), message.replaceFirst("(?s), available connectors are: .*", ""));
    }

    /** The tasks of a connector may need a moment to end after its status says STOPPED. */
    private static Code code(int status, String message) {
        boolean isBusy = switch (status) {
            case 400 -> message.contains("in the STOPPED state");
            case 409 -> message.contains("Cannot complete request");
            case 500 -> message.contains("a rebalance is expected") || message.contains("stopped completely");
            default -> false;
        };
        if (isBusy) {
            return Code.BUSY;
        }
        return message.matches("(?is).*(timed out|not answer|no answer).*") ? Code.STALLED : Code.OTHER;
    }
}
