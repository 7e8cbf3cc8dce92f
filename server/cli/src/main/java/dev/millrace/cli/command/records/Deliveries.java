package dev.millrace.cli.command.records;

import dev.millrace.cli.command.Result;
import dev.millrace.pipeline.Plural;
import dev.millrace.server.UserError;
import java.util.List;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Counts the brokers' answers to the lines of an input, and keeps the failure of the earliest. Any thread. */
final class Deliveries {

    private long acknowledged;
    private @Nullable RecordMetadata last;
    private long failedLine;
    private @Nullable Throwable failure;

    /** @param line 0 for a record that is not from a line */
    synchronized void onAnswer(long line, @Nullable RecordMetadata place, @Nullable Throwable error) {
        if (error == null) {
            acknowledged++;
            last = place;
        } else if (failure == null || line < failedLine) {
            failure = error;
            failedLine = line;
        }
    }

    synchronized boolean hasFailed() {
        return failure != null;
    }

    /** @throws UserError with the first failure, and the number of records that the topic has got */
    synchronized Result result(String topic) {
        String count = Plural.of(acknowledged, "record");
        if (failure != null) {
            String sent = acknowledged == 0 ? "none" : count;
            throw new UserError(
                    failedLine == 0
                            ? String.valueOf(failure.getMessage())
                            : "line " + failedLine + ": " + failure.getMessage() + " (sent: " + sent + ")",
                    failure);
        }
        if (acknowledged != 1 || last == null) {
            return new Result(new Sent(topic, acknowledged, null, null), List.of("sent " + count + " to " + topic));
        }
        return new Result(
                new Sent(topic, 1, last.partition(), last.offset()),
                List.of("sent " + count + " to " + topic + ", partition " + last.partition() + ", offset "
                        + last.offset()));
    }

    /** The result as JSON. A single record has its place. */
    record Sent(
            String topic,
            long records,
            @Nullable Integer partition,
            @Nullable Long offset) {}
}
