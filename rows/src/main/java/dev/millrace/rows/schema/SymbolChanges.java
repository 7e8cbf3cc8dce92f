package dev.millrace.rows.schema;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.FirstWarnings;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns if a sink, job or query meets two versions of a topic's schema that read one number as different values. Any thread. */
public final class SymbolChanges {

    private static final int EXAMPLES_MAX = 10;

    private record Field(String topic, String name) {}

    private final Map<Field, Set<Map<Integer, String>>> seen = new HashMap<>();
    private final FirstWarnings warnings = new FirstWarnings();

    /** Compares the {@linkplain ParsedSchema#symbols symbols} of a version with those of the versions that came before. */
    public synchronized void add(String topic, Map<String, Map<Integer, String>> symbolsByField) {
        symbolsByField.forEach((name, symbols) -> {
            var field = new Field(topic, name);
            Set<Map<Integer, String>> versions = seen.computeIfAbsent(field, first -> new LinkedHashSet<>());
            if (versions.add(symbols)) {
                versions.forEach(earlier -> compare(field, earlier, symbols));
            }
        });
    }

    private void compare(Field field, Map<Integer, String> earlier, Map<Integer, String> later) {
        String changes = (earlier.isEmpty() ? later : earlier)
                .keySet().stream()
                        .filter(number -> later.isEmpty() || later.containsKey(number))
                        .filter(number -> !valueOf(number, earlier).equals(valueOf(number, later)))
                        .limit(EXAMPLES_MAX)
                        .map(number -> number + " as " + valueOf(number, earlier) + " and " + valueOf(number, later))
                        .collect(Collectors.joining(", "));
        if (!changes.isEmpty()) {
            warnings.raiseOnce(
                    List.of(field, changes),
                    () -> Code.CHANGED_VALUE.of(
                            "Two versions of the schema of topic {} read the field {} differently: {}. Groups and filters keep these values apart; join them with CASE in SQL, or set int.for.enums=true in a sink's ProtobufConverter.",
                            field.topic(),
                            field.name(),
                            changes));
        }
    }

    private static String valueOf(int number, Map<Integer, String> symbols) {
        return symbols.getOrDefault(number, String.valueOf(number));
    }
}
