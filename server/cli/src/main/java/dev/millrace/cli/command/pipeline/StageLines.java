package dev.millrace.cli.command.pipeline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.operations.connectors.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Prints the stages of one record. Each stage shows the parts that it has changed. */
final class StageLines {

    private StageLines() {}

    static List<String> of(List<ObjectNode> outputs) {
        List<String> lines = new ArrayList<>();
        for (Stage stage : Stage.of(outputs, UnaryOperator.identity())) {
            lines.add("  " + stage.name()
                    + (stage.dropped() ? ": dropped" : stage.changes().isEmpty() ? ": unchanged" : ""));
            stage.changes()
                    .forEach(part -> lines.add(String.format(Locale.ROOT, "    %-12s %s", part.name(), part.text())));
        }
        return lines;
    }
}
