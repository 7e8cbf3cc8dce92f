package dev.millrace.connect.task.convert;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.rows.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Passes single records through a connector's stages and returns the output of each as JSON. An output has the field {@code
 * stage}, and the record's parts, {@code dropped} or {@code error}.
 */
public final class RecordStages {

    private final List<String> aliases;
    private final UnaryOperator<String> hide;

    /** Creates the stages for the aliases of a chain. {@code hide} removes secrets from a text. */
    public RecordStages(List<String> aliases, UnaryOperator<String> hide) {
        this.aliases = aliases;
        this.hide = hide;
    }

    public List<ObjectNode> ofSource(SourceRecord record, Transformations<SourceRecord> chain, Converters converters) {
        List<ObjectNode> outputs = new ArrayList<>();
        run("poll", () -> record, RecordJson::of, outputs);
        SourceRecord transformed = transform(record, chain, outputs);
        if (transformed != null) {
            run("convert", () -> converters.toBroker(transformed), RecordJson::of, outputs);
        }
        return outputs;
    }

    public List<ObjectNode> ofSink(
            ConsumerRecord<byte[], byte[]> record, Converters converters, Transformations<SinkRecord> chain) {
        List<ObjectNode> outputs = new ArrayList<>();
        run("consume", () -> record, RecordJson::of, outputs);
        SinkRecord converted = run("convert", () -> converters.fromBroker(record), RecordJson::of, outputs);
        transform(converted, chain, outputs);
        return outputs;
    }

    public <R extends ConnectRecord<R>> List<ObjectNode> ofChain(R record, Transformations<R> chain) {
        List<ObjectNode> outputs = new ArrayList<>();
        run("input", () -> record, RecordJson::of, outputs);
        transform(record, chain, outputs);
        return outputs;
    }

    private <R extends ConnectRecord<R>> @Nullable R transform(
            @Nullable R record, Transformations<R> chain, List<ObjectNode> outputs) {
        R current = record;
        for (int i = 0; current != null && i < aliases.size(); i++) {
            R input = current;
            Transformations.Link<R> link = chain.links().get(i);
            current = run("transform " + aliases.get(i), () -> link.apply(input), RecordJson::of, outputs);
        }
        return current;
    }

    private <T> @Nullable T run(
            String stage, Supplier<@Nullable T> step, Function<T, ObjectNode> json, List<ObjectNode> outputs) {
        ObjectNode output = JsonNodeFactory.instance.objectNode().put("stage", stage);
        outputs.add(output);
        try {
            T result = step.get();
            if (result == null) {
                output.put("dropped", true);
            } else {
                output.setAll(json.apply(result));
            }
            return result;
        } catch (RuntimeException e) {
            output.put("error", hide.apply(reason(e)));
            return null;
        }
    }

    /** Returns the messages of an error and its causes in one line, each once. */
    public static String reason(Throwable error) {
        return Causes.of(error)
                .map(cause -> Objects.requireNonNullElse(
                        cause.getMessage(), cause.getClass().getSimpleName()))
                .map(message -> message.replaceAll("\\s+", " ").replaceFirst("[: ]+$", ""))
                .reduce((line, next) -> line.contains(next) ? line : line + ": " + next)
                .orElseThrow();
    }
}
