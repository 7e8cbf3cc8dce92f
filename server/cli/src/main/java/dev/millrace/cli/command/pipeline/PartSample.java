package dev.millrace.cli.command.pipeline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.connect.worker.preview.Sample;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.errors.ConnectException;

/** Reads from a connector for a command, and words its errors and warnings for the user. */
record PartSample(DryRun run, Map<String, String> config, UnaryOperator<Problem> words) {

    Sample sample(int count, Duration timeout) {
        return worded(() -> run.sample(config, count, timeout));
    }

    List<List<ObjectNode>> stages(int count, Duration timeout) {
        return worded(() -> run.preview(config, count, timeout));
    }

    List<Table> tables() {
        return worded(() -> run.describe(config));
    }

    private <T> T worded(Supplier<T> reading) {
        WarningListener.OF_THREAD.set(
                (warning, log) -> log.warn("{}", words.apply(warning.hide(KnownSecrets.OF_PROCESS::hide))));
        try {
            return reading.get();
        } catch (ConnectException e) {
            throw words.apply(Problem.from(e)).toException(e);
        } finally {
            WarningListener.OF_THREAD.remove();
        }
    }
}
