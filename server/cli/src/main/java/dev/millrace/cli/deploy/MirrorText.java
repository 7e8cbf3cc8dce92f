package dev.millrace.cli.deploy;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.progress.Figures;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.worker.answer.StatusDetails;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the figures of a mirror. */
final class MirrorText {

    private MirrorText() {}

    /** Returns null for another connector. */
    static @Nullable MirrorFigures read(@Nullable StatusDetails details) {
        return Stream.ofNullable(details)
                .flatMap(StatusDetails::parts)
                .flatMap(part -> Stream.ofNullable(part.activity().mirror()))
                .findFirst()
                .orElse(null);
    }

    static List<String> lines(String name, @Nullable MirrorFigures mirror) {
        if (mirror == null) {
            return List.of();
        }
        Long delayMs = mirror.delayMs();
        Long retainedBytes = mirror.retainedBytes();
        String title = "mirror " + name + ": "
                + (delayMs == null
                        ? "delay unknown"
                        : (delayMs < 10_000 ? delayMs + " ms" : delayMs / 1000 + " s") + " behind its source");
        if (retainedBytes != null) {
            title += ", the database keeps " + (mirror.halted() ? "at least " : "") + Figures.bytes(retainedBytes)
                    + " of log";
        }
        var table = new TextTable("table", "phase");
        mirror.phases().forEach((topic, phase) -> table.add(topic, phase));
        return Stream.concat(Stream.of("", title), table.render().indent(2).lines())
                .toList();
    }
}
