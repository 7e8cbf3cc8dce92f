package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.model.Definition;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import dev.millrace.schemas.registry.state.RegistryState;
import dev.millrace.schemas.registry.state.Versions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Answers questions about subjects and schemas. The answers are immutable, so they may leave the log's lock. */
public final class Queries {

    private final RegistryState state;
    private final Versions versions;
    private final Parser parser;
    private final Lookup lookup;

    Queries(RegistryState state, Parser parser) {
        this.state = state;
        this.versions = state.versions();
        this.parser = parser;
        this.lookup = new Lookup(state, parser);
    }

    /** Lists subjects. A subject is deleted if all its versions are. */
    public List<String> subjects(String prefix, Visibility visibility) {
        Map<String, Boolean> deleted = new TreeMap<>();
        versions.withPrefix(prefix)
                .forEach(version -> deleted.merge(version.subject(), version.deleted(), Boolean::logicalAnd));
        deleted.values().removeIf(isDeleted -> !visibility.shows(isDeleted));
        return List.copyOf(deleted.keySet());
    }

    /** Lists the names of the contexts, such as "." and ".eu". */
    public List<String> contexts() {
        return versions.contexts().stream()
                .map(context -> context.isEmpty() ? "." : context.replace(":", ""))
                .toList();
    }

    public List<SchemaVersion> schemas(String subjectPrefix, Visibility visibility, boolean latestOnly) {
        List<SchemaVersion> found = versions.withPrefix(subjectPrefix)
                .filter(version -> visibility.shows(version.deleted()))
                .toList();
        if (!latestOnly) {
            return found;
        }
        Map<String, SchemaVersion> latest = new LinkedHashMap<>();
        found.forEach(version -> latest.put(version.subject(), version));
        return List.copyOf(latest.values());
    }

    public List<SchemaVersion> versions(String subject, Visibility visibility) {
        Guards.requireSubject(state, subject, Visibility.withDeleted(visibility != Visibility.LIVE));
        return versions.of(subject, visibility);
    }

    /** Returns a version. As in Confluent's registry, the other contexts are searched if the default context lacks it. */
    public SchemaVersion version(VersionKey key, Visibility visibility) {
        return versions.namesakes(key.subject())
                .flatMap(subject -> versions.get(new VersionKey(subject, key.version()), visibility).stream())
                .findFirst()
                .orElseGet(() -> Guards.requireVersion(state, key, visibility));
    }

    /** Returns the version of the request's subject that has its schema. */
    public SchemaVersion lookUp(SchemaRequest request, Visibility visibility) {
        return versions.namesakes(request.subject())
                .filter(subject -> subject.equals(request.subject())
                        || versions.newestFirst(subject).findAny().isPresent())
                .flatMap(subject ->
                        lookup.find(request.under(subject), version -> visibility.shows(version.deleted())).stream())
                .findFirst()
                .orElseThrow(() -> notUnder(request.subject(), visibility));
    }

    /** Returns the newest version whose metadata has these properties. */
    public SchemaVersion withMetadata(String subject, Map<String, String> properties, Visibility visibility) {
        return versions.newestFirst(subject)
                .filter(version -> visibility.shows(version.deleted())
                        && version.definition()
                                .metadataOrEmpty()
                                .properties()
                                .entrySet()
                                .containsAll(properties.entrySet()))
                .findFirst()
                .orElseThrow(() -> notUnder(subject, visibility));
    }

    private RegistryException notUnder(String subject, Visibility visibility) {
        Guards.requireSubject(state, subject, visibility);
        return new RegistryException(ErrorCode.SCHEMA_NOT_FOUND, "Schema not found under subject '" + subject + "'");
    }

    /**
     * Returns a version with this id, deleted or not.
     *
     * @param subject chooses the context, and is preferred among the subjects with the id; may be empty
     */
    public Optional<SchemaVersion> withId(int id, String subject) {
        return versions.withIdUnder(subject, id)
                .findFirst()
                .or(() -> versions.withId(Subjects.context(subject), id).findFirst());
    }

    /** Returns all versions that have the schema which {@link #withId} finds. */
    public Optional<List<SchemaVersion>> uses(int id, String subject, Visibility visibility) {
        return withId(id, subject)
                .map(found -> versions.withId(Subjects.context(found.subject()), id)
                        .filter(version -> visibility.shows(version.deleted()))
                        .toList());
    }

    public Optional<SchemaVersion> withGuid(UUID guid) {
        return versions.withGuid(guid).findFirst();
    }

    /** Returns the ids of the schemas that reference a version. */
    public List<Integer> referrers(VersionKey key, Visibility visibility) {
        return versions.referrersOf(
                        Guards.requireVersion(state, key, Visibility.ALL).key())
                .filter(referrer -> visibility.shows(referrer.deleted()))
                .map(SchemaVersion::id)
                .distinct()
                .sorted()
                .toList();
    }

    public int maxId() {
        return state.maxId();
    }

    /** Returns the text of a version in one of Confluent's formats. Avro has only "resolved", and JSON Schema has none. */
    public String text(SchemaVersion version, String format) {
        Definition definition = version.definition();
        if (format.equalsIgnoreCase("logical")) {
            throw new RegistryException(
                    ErrorCode.INVALID_SCHEMA,
                    "The format '" + format + "' is not supported for " + definition.type() + ": leave it out");
        }
        // A client of Protobuf asks for its format before it knows the type.
        boolean applies = definition.isAvro()
                ? format.equalsIgnoreCase("resolved")
                : definition.type().equals(Definition.PROTOBUF) && format.equalsIgnoreCase("serialized");
        return applies ? parser.parse(version).formattedText() : definition.text();
    }
}
