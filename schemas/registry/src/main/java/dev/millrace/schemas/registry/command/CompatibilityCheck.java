package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.avro.AvroSchema;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.model.CompatibilityLevel;
import dev.millrace.schemas.registry.model.SchemaVersion;
import java.util.ArrayList;
import java.util.List;

/** Checks a new schema against earlier versions. */
final class CompatibilityCheck {

    private final Parser parser;

    CompatibilityCheck(Parser parser) {
        this.parser = parser;
    }

    /**
     * Returns the reasons why the schema does not fit the newest version that it breaks; none if it keeps the level.
     *
     * @param earlier in ascending order
     */
    List<String> problems(AvroSchema schema, List<SchemaVersion> earlier, CompatibilityLevel level) {
        if (level == CompatibilityLevel.NONE) {
            return List.of();
        }
        for (int i = earlier.size() - 1; i >= 0; i--) {
            List<String> problems = problems(schema, earlier.get(i), level);
            if (!problems.isEmpty() || !level.isTransitive()) {
                return problems;
            }
        }
        return List.of();
    }

    private List<String> problems(AvroSchema schema, SchemaVersion version, CompatibilityLevel level) {
        String name = "version " + version.version();
        if (!version.definition().isAvro()) {
            return List.of(name + " is of type " + version.definition().type() + ", not AVRO");
        }
        AvroSchema old;
        try {
            old = parser.parse(version);
        } catch (RegistryException e) {
            return List.of(name + " can't be compared: " + e.line());
        }
        List<String> problems = new ArrayList<>();
        if (level.isBackward()) {
            schema.problemsReading(old).forEach(why -> problems.add("the new schema can't read " + name + ": " + why));
        }
        if (level.isForward()) {
            old.problemsReading(schema).forEach(why -> problems.add(name + " can't read the new schema: " + why));
        }
        return problems;
    }
}
