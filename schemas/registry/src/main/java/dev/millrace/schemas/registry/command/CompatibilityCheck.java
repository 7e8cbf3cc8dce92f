package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.model.CompatibilityLevel;
import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.ReadSchema;
import dev.millrace.schemas.registry.model.SchemaVersion;
import java.util.ArrayList;
import java.util.List;

/** Checks one new schema against earlier versions. */
final class CompatibilityCheck {

    /** The steps for all versions together. A single version stays below it. */
    private static final int STEPS_MAX = 10_000_000;

    private final Parser parser;
    private final ReadSchema schema;
    private final String type;
    private final CompatibilityLevel level;
    private final boolean lenient;
    private int steps;

    CompatibilityCheck(Parser parser, Parser.Parsed parsed, Config config) {
        this.parser = parser;
        this.type = parsed.definition().type();
        this.schema = parsed.schema();
        this.level = config.level();
        this.lenient = config.isLenient();
    }

    /**
     * Returns the reasons why the schema does not fit the newest version that it breaks; none if it keeps the level.
     *
     * @param earlier in ascending order
     */
    List<String> problems(List<SchemaVersion> earlier) {
        if (level == CompatibilityLevel.NONE) {
            return List.of();
        }
        for (int i = earlier.size() - 1; i >= 0; i--) {
            if (steps > STEPS_MAX) {
                throw new RegistryException(
                        ErrorCode.INVALID_SCHEMA,
                        "Comparing the schema with " + earlier.size() + " versions takes more than " + STEPS_MAX
                                + " steps: delete the versions up to "
                                + earlier.get(i).version()
                                + ", or use a level that is not transitive");
            }
            List<String> problems = problems(earlier.get(i));
            if (!problems.isEmpty() || !level.isTransitive()) {
                return problems;
            }
        }
        return List.of();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<String> problems(SchemaVersion version) {
        String name = "version " + version.version();
        if (!version.definition().type().equals(type)) {
            return List.of(name + " is of type " + version.definition().type() + ", not " + type);
        }
        ReadSchema old;
        try {
            old = parser.parse(version);
        } catch (RegistryException e) {
            return List.of(name + " can't be compared: " + e.line());
        }
        steps += old.steps();
        List<String> problems = new ArrayList<>();
        if (level.isBackward()) {
            compare(schema, old).forEach(why -> problems.add("the new schema can't read " + name + ": " + why));
        }
        if (level.isForward()) {
            compare(old, schema).forEach(why -> problems.add(name + " can't read the new schema: " + why));
        }
        return problems;
    }

    private List<String> compare(ReadSchema reader, ReadSchema writer) {
        ReadSchema.Comparison comparison = reader.reading(writer, lenient);
        steps += comparison.steps();
        return comparison.problems();
    }
}
