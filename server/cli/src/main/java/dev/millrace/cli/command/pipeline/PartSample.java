package dev.millrace.cli.command.pipeline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.connect.worker.preview.Sample;
import dev.millrace.rows.contract.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.errors.ConnectException;

/** Reads from a connector for a command, and words its errors for the user. */
record PartSample(DryRun run, Map<String, String> config, UnaryOperator<String> words) {

    Sample sample(int count, Duration timeout) {
        return worded(() -> run.sample(config, count, timeout));
    }

    List<List<ObjectNode>> stages(int count, Duration timeout) {
        List<List<ObjectNode>> records = worded(() -> run.preview(config, count, timeout));
        records.stream()
                .flatMap(List::stream)
                .filter(stage -> stage.has("error"))
                .forEach(stage ->
                        stage.put("error", words.apply(stage.get("error").asText())));
        return records;
    }

    List<Table> tables() {
        return worded(() -> run.describe(config));
    }

    private <T> T worded(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (ConnectException e) {
            throw new ConnectException(words.apply(String.valueOf(e.getMessage())), e);
        }
    }
}
