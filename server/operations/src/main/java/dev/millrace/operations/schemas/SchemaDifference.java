package dev.millrace.operations.schemas;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The difference between two versions of a subject: by field, and by line of their texts. */
public record SchemaDifference(int from, int to, List<FieldChange> fields, List<Line> lines) {

    /** Bounds the time of a comparison. A longer differing part counts as replaced. */
    private static final int COMPARED_LINES_MAX = 4_000;

    /**
     * A field whose {@link SchemaField#signature()} differs.
     *
     * @param before null for an added field
     * @param after null for a removed field
     */
    public record FieldChange(
            String path, @Nullable String before, @Nullable String after) {}

    /** @param mark {@code +} for an added line, {@code -} for a removed one, else a blank */
    public record Line(char mark, String text) {}

    public static SchemaDifference of(SchemaVersion from, SchemaVersion to) {
        return new SchemaDifference(from.version(), to.version(), fields(from, to), lines(text(from), text(to)));
    }

    private static List<String> text(SchemaVersion version) {
        List<String> lines = new ArrayList<>(version.schema().lines().toList());
        version.references()
                .forEach(to -> lines.add(to.name() + " is from " + to.subject() + ", version " + to.version()));
        return lines;
    }

    private static List<FieldChange> fields(SchemaVersion from, SchemaVersion to) {
        Map<String, String> old = new LinkedHashMap<>();
        from.fields().forEach(field -> old.put(field.path(), field.signature()));
        List<FieldChange> changes = new ArrayList<>();
        for (SchemaField field : to.fields()) {
            String before = old.remove(field.path());
            if (!field.signature().equals(before)) {
                changes.add(new FieldChange(field.path(), before, field.signature()));
            }
        }
        old.forEach((path, before) -> changes.add(new FieldChange(path, before, null)));
        return changes;
    }

    /** Returns the lines of both texts, with the common ones once. */
    public static List<Line> lines(List<String> old, List<String> current) {
        int shorter = Math.min(old.size(), current.size());
        int head = 0;
        while (head < shorter && old.get(head).equals(current.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter && old.get(old.size() - 1 - tail).equals(current.get(current.size() - 1 - tail))) {
            tail++;
        }
        List<Line> lines = new ArrayList<>();
        add(' ', old.subList(0, head), lines);
        addMiddle(old.subList(head, old.size() - tail), current.subList(head, current.size() - tail), lines);
        add(' ', old.subList(old.size() - tail, old.size()), lines);
        return lines;
    }

    private static void addMiddle(List<String> old, List<String> current, List<Line> lines) {
        if (old.size() + current.size() > COMPARED_LINES_MAX) {
            add('-', old, lines);
            add('+', current, lines);
            return;
        }
        for (AbstractDelta<String> delta :
                DiffUtils.diff(old, current, /* includeEqualParts= */ true).getDeltas()) {
            if (delta.getType() == DeltaType.EQUAL) {
                add(' ', delta.getSource().getLines(), lines);
            } else {
                add('-', delta.getSource().getLines(), lines);
                add('+', delta.getTarget().getLines(), lines);
            }
        }
    }

    private static void add(char mark, List<String> texts, List<Line> lines) {
        texts.forEach(text -> lines.add(new Line(mark, text)));
    }
}
