package dev.millrace.schemas.client;

import java.util.HashSet;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** Parses one stored schema, after the schemas that it refers to. */
final class SchemaLinker {

    private static final int REFERENCES_MAX = 1_000;

    private final Registry registry;
    private final Set<StoredSchema.Reference> seen = new HashSet<>();

    private final Schema.Parser parser = lenientParser().setValidateDefaults(false);

    private SchemaLinker(Registry registry) {
        this.registry = registry;
    }

    /** Returns the Avro schema of a stored one. {@code name} names it in errors. */
    static Schema link(Registry registry, StoredSchema stored, String name) {
        try {
            return new SchemaLinker(registry).parse(stored, name);
        } catch (AvroRuntimeException | IllegalArgumentException e) {
            throw new RegistryRefusedException(
                    name + " is not valid Avro ("
                            + String.valueOf(e.getMessage()).replaceAll("\\s+", " ") + "): correct it in the registry",
                    e);
        }
    }

    /** Registries hold schemas from times when names and defaults were not checked. */
    private static Schema.Parser lenientParser() {
        try {
            return new Schema.Parser(NameValidator.NO_VALIDATION);
        } catch (NoClassDefFoundError e) { // The application has an Avro before 1.12.
            return new Schema.Parser();
        }
    }

    private Schema parse(StoredSchema stored, String name) {
        for (StoredSchema.Reference written : stored.references()) {
            // A subject without a context is in that of the schema which refers to it.
            String subject = written.subject().replaceFirst("^:[.]:", "");
            String context = StoredSchema.contextOf(subject).isEmpty() ? StoredSchema.contextOf(stored.subject()) : "";
            var reference = new StoredSchema.Reference(context + subject, written.version());
            if (!seen.add(reference)) {
                continue;
            }
            if (seen.size() > REFERENCES_MAX) {
                throw new RegistryRefusedException(
                        name + " refers to more than " + REFERENCES_MAX + " schemas: use fewer references");
            }
            StoredSchema referred = registry.version(reference.subject(), reference.version());
            if (referred == null) {
                throw new RegistryRefusedException(name + " refers to version " + reference.version() + " of subject "
                        + reference.subject() + ", which the registry lacks: restore that version");
            }
            parse(referred, name);
        }
        return parser.parse(stored.text());
    }
}
