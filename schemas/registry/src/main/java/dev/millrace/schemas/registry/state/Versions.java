package dev.millrace.schemas.registry.state;

import dev.millrace.schemas.registry.model.Reference;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** Owns the versions of all subjects, and their indexes. Results include soft-deleted versions, and are ordered by their keys. */
public final class Versions {

    private record ContextId(String context, int id) {}

    private final NavigableMap<VersionKey, SchemaVersion> byKey = new TreeMap<>();
    private final Index<ContextId> byId = new Index<>();
    private final Index<UUID> byGuid = new Index<>();
    private final Index<VersionKey> byReference = new Index<>();
    private final SortedSet<String> contexts = new TreeSet<>(List.of(Subjects.DEFAULT_CONTEXT));

    Versions() {}

    void put(SchemaVersion version) {
        VersionKey key = version.key();
        remove(key);
        byKey.put(key, version);
        byId.add(idOf(version), key);
        byGuid.add(version.guid(), key);
        for (Reference reference : version.definition().references()) {
            byReference.add(reference.target(key.subject()), key);
        }
        contexts.add(Subjects.context(key.subject()));
    }

    void remove(VersionKey key) {
        SchemaVersion version = byKey.remove(key);
        if (version == null) {
            return;
        }
        byId.remove(idOf(version), key);
        byGuid.remove(version.guid(), key);
        for (Reference reference : version.definition().references()) {
            byReference.remove(reference.target(key.subject()), key);
        }
    }

    private static ContextId idOf(SchemaVersion version) {
        return new ContextId(Subjects.context(version.subject()), version.id());
    }

    /** Returns a version. {@link VersionKey#LATEST} is never a deleted one. */
    public Optional<SchemaVersion> get(VersionKey key, Visibility visibility) {
        return key.version() == VersionKey.LATEST
                ? latest(key.subject())
                : Optional.ofNullable(byKey.get(key)).filter(version -> visibility.shows(version.deleted()));
    }

    public Optional<SchemaVersion> latest(String subject) {
        return newestFirst(subject).filter(version -> !version.deleted()).findFirst();
    }

    public Stream<SchemaVersion> newestFirst(String subject) {
        return versionsOf(subject).descendingMap().values().stream();
    }

    public List<SchemaVersion> of(String subject, Visibility visibility) {
        return versionsOf(subject).values().stream()
                .filter(version -> visibility.shows(version.deleted()))
                .toList();
    }

    private NavigableMap<VersionKey, SchemaVersion> versionsOf(String subject) {
        return byKey.subMap(VersionKey.first(subject), true, VersionKey.last(subject), true);
    }

    /** Returns the versions of a subject, or of all subjects in a context if the scope is one. */
    public List<SchemaVersion> inScope(String scope) {
        return Subjects.withoutContext(scope).isEmpty() ? withPrefix(scope).toList() : of(scope, Visibility.ALL);
    }

    /** Returns the versions of the subjects that begin with a prefix. The prefix names their context, or any context. */
    public Stream<SchemaVersion> withPrefix(String prefix) {
        if (prefix.startsWith(Subjects.ANY_CONTEXT)) {
            String rest = prefix.substring(Subjects.ANY_CONTEXT.length());
            return contexts.stream().flatMap(context -> startingWith(context + rest));
        }
        return startingWith(prefix);
    }

    private Stream<SchemaVersion> startingWith(String prefix) {
        String context = Subjects.context(prefix);
        return byKey.tailMap(VersionKey.first(prefix)).values().stream()
                .takeWhile(version -> version.subject().startsWith(prefix))
                .filter(version -> Subjects.context(version.subject()).equals(context));
    }

    /** Returns the contexts that have had a schema, the default one first. */
    public List<String> contexts() {
        return List.copyOf(contexts);
    }

    public Stream<SchemaVersion> withId(String context, int id) {
        return resolve(byId.get(new ContextId(context, id)));
    }

    /** Returns the versions with this id under a subject. A subject without a context is also sought in the other contexts. */
    public Stream<SchemaVersion> withIdUnder(String subject, int id) {
        return namesakes(subject).flatMap(name -> resolve(byId.get(new ContextId(Subjects.context(name), id), name)));
    }

    /** Returns a subject of the default context and then its name in each other context, or any other subject alone. */
    public Stream<String> namesakes(String subject) {
        return Subjects.context(subject).equals(Subjects.DEFAULT_CONTEXT)
                ? contexts.stream().map(context -> context + subject)
                : Stream.of(subject);
    }

    public Stream<SchemaVersion> withGuid(UUID guid) {
        return resolve(byGuid.get(guid));
    }

    public Stream<SchemaVersion> withGuidUnder(String subject, UUID guid) {
        return resolve(byGuid.get(guid, subject));
    }

    public Stream<SchemaVersion> referrersOf(VersionKey key) {
        return resolve(byReference.get(key));
    }

    private Stream<SchemaVersion> resolve(Collection<VersionKey> keys) {
        return keys.stream().map(key -> Objects.requireNonNull(byKey.get(key)));
    }
}
