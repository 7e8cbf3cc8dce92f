package dev.millrace.schemas.client;

import java.util.Arrays;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Finds the schemas for the keys or the values of topics. It asks the registry once for each; later calls return the same
 * objects. Any thread.
 *
 * <p>A call fails with {@link BadRecordException}, {@link RegistryRefusedException} or {@link RegistryUnavailableException}.
 */
public final class TopicSchemas {

    /**
     * The id and schema to write with. With {@code use.latest.version} or {@code use.schema.id}, the schema may differ from the
     * record's own. Otherwise it equals it.
     */
    public record Writing(int id, Schema schema) {}

    /** The schema that a record was written with, and the index of its payload's first byte. */
    public record Reading(Schema schema, int payloadOffset) {}

    private record Use(String topic, Schema schema) {}

    private record RecentWriting(String topic, Schema own, Writing writing) {}

    private record RecentReading(byte[] tag, Reading reading) {}

    /** A power of two. */
    private static final int RECENT_SLOTS = 256;

    private final RegistryConfig config;
    private final Registry registry;
    private final boolean isKey;
    private final SubjectNameStrategy strategy;
    private final BoundedCache<Use, Writing> writings = new BoundedCache<>();
    private final BoundedCache<Object, Schema> schemasByName = new BoundedCache<>();

    // These spare a hit the cache's key. Their entries are immutable, so a race costs only a look into the cache.
    private final @Nullable RecentWriting[] recentWritings = new RecentWriting[RECENT_SLOTS];
    private final @Nullable RecentReading[] recentReadings = new RecentReading[RECENT_SLOTS];

    public TopicSchemas(RegistryConfig config, boolean isKey) {
        this(config, config.registry(), isKey);
    }

    public TopicSchemas(RegistryConfig config, Registry registry, boolean isKey) {
        this.config = config;
        this.registry = registry;
        this.isKey = isKey;
        String setting = isKey ? RegistryConfig.KEY_STRATEGY : RegistryConfig.VALUE_STRATEGY;
        this.strategy = SubjectNameStrategy.of(setting, config.getString(setting));
    }

    /** Returns the id and schema for a record of the schema {@code own}. Registers it, if the settings say so. */
    public Writing forWriting(String topic, Schema own) {
        int slot = (31 * topic.hashCode() + System.identityHashCode(own)) & (RECENT_SLOTS - 1);
        RecentWriting recent = recentWritings[slot];
        if (recent == null || !isSame(recent.own(), own) || !recent.topic().equals(topic)) {
            Writing writing = writings.get(new Use(topic, own), use -> naming(topic, () -> choose(topic, own)));
            recent = new RecentWriting(topic, own, writing);
            recentWritings[slot] = recent;
        }
        return recent.writing();
    }

    /** Returns the schema that a record's header or first bytes name. */
    public Reading forReading(String topic, @Nullable Headers headers, byte[] record) {
        Header header =
                headers == null ? null : headers.lastHeader(isKey ? WireFormat.KEY_HEADER : WireFormat.VALUE_HEADER);
        byte[] headerTag = header == null ? null : header.value();
        boolean inHeader = headerTag != null;
        byte[] tagged = headerTag != null ? headerTag : record;
        int tagLength = WireFormat.tagLength(tagged);
        if (tagLength == 0) {
            throw new BadRecordException(topic, untagged(inHeader, record));
        }
        int payloadOffset = inHeader ? 0 : tagLength;
        int slot = tagged[tagLength - 1] & (RECENT_SLOTS - 1);
        RecentReading recent = recentReadings[slot];
        if (recent == null
                || recent.reading().payloadOffset() != payloadOffset
                || !Arrays.equals(recent.tag(), 0, recent.tag().length, tagged, 0, tagLength)) {
            Schema schema = schemasByName.get(WireFormat.name(tagged), name -> naming(topic, () -> fetch(topic, name)));
            recent = new RecentReading(Arrays.copyOf(tagged, tagLength), new Reading(schema, payloadOffset));
            recentReadings[slot] = recent;
        }
        return recent.reading();
    }

    /**
     * Returns the schema that a reader resolves records to: with {@code use.latest.version} the subject's latest version, else
     * the schema that they were written with. The caller keeps the result.
     */
    public Schema readerSchema(String topic, Schema written) {
        return config.getBoolean(RegistryConfig.USE_LATEST) ? latestSchema(topic, written) : written;
    }

    /** Returns the subject that a schema belongs to. */
    public String subject(String topic, Schema schema) {
        return strategy.subject(topic, isKey, schema);
    }

    /** Returns the latest version of the subject that a schema belongs to. Asks the registry each time. */
    public Schema latestSchema(String topic, Schema schema) {
        return naming(topic, () -> latest(subject(topic, schema)).schema());
    }

    private Writing choose(String topic, Schema own) {
        String subject = strategy.subject(topic, isKey, own);
        boolean normalize = config.getBoolean(RegistryConfig.NORMALIZE);
        if (config.getBoolean(RegistryConfig.AUTO_REGISTER)) {
            return new Writing(registry.register(subject, own.toString(), normalize), own);
        }
        int id = config.getInt(RegistryConfig.USE_ID);
        if (id >= 0) {
            Schema schema = required(registry.byId(id), "schema " + id, "correct " + RegistryConfig.USE_ID)
                    .schema();
            return checked(new Writing(id, schema), own, "schema " + id, RegistryConfig.ID_STRICT);
        }
        if (config.getBoolean(RegistryConfig.USE_LATEST)) {
            return checked(
                    latest(subject), own, "the latest version of subject " + subject, RegistryConfig.LATEST_STRICT);
        }
        StoredSchema found = registry.find(subject, own.toString(), normalize);
        if (found == null) {
            throw new RegistryRefusedException("subject " + subject + " lacks the schema of the " + part()
                    + ": register it, or set auto.register.schemas or use.latest.version to true");
        }
        return new Writing(found.id(), own);
    }

    private Writing latest(String subject) {
        return required(
                registry.version(subject, Registry.LATEST), "subject " + subject, "register an Avro schema for it");
    }

    private Writing required(@Nullable StoredSchema stored, String name, String remedy) {
        if (stored == null) {
            throw new RegistryRefusedException("the registry lacks " + name + ": " + remedy);
        }
        if (!stored.type().equals(StoredSchema.AVRO)) {
            throw new RegistryRefusedException(name + " is of type " + stored.type() + ", not Avro: " + remedy);
        }
        return new Writing(stored.id(), SchemaLinker.link(registry, stored, name));
    }

    private Writing checked(Writing chosen, Schema own, String name, String strictSetting) {
        if (config.getBoolean(strictSetting)) {
            String problems =
                    SchemaCompatibility.checkReaderWriterCompatibility(chosen.schema(), own)
                            .getResult()
                            .getIncompatibilities()
                            .stream()
                            .map(problem ->
                                    problem.getType() + " at " + problem.getLocation() + ": " + problem.getMessage())
                            .collect(Collectors.joining("; "));
            if (!problems.isEmpty()) {
                throw new RegistryRefusedException(name + " can't read the schema of the " + part() + " (" + problems
                        + "): register a schema that can, or set " + strictSetting + " to false");
            }
        }
        return chosen;
    }

    private Schema fetch(String topic, Object name) {
        StoredSchema stored = name instanceof UUID guid ? registry.byGuid(guid) : registry.byId((Integer) name);
        if (stored == null) {
            throw new BadRecordException(
                    topic,
                    "the " + part() + " names schema " + name + ", which the registry lacks: set " + RegistryConfig.URL
                            + " to the registry that its writer used");
        }
        if (!stored.type().equals(StoredSchema.AVRO)) {
            throw new BadRecordException(
                    topic,
                    "the " + part() + " names schema " + name + " of type " + stored.type()
                            + ", not Avro: read it with a converter or deserializer for that type");
        }
        return SchemaLinker.link(registry, stored, "schema " + name);
    }

    private String untagged(boolean inHeader, byte[] record) {
        if (inHeader) {
            return "the header with the schema of the " + part() + " has no id or GUID: correct its writer";
        }
        boolean json = record.length > 0 && (record[0] == '{' || record[0] == '[' || record[0] == '"');
        return "the " + part() + " is not Avro with a schema id (unknown magic byte)"
                + (json ? ", and looks like JSON" : "") + ": read it in the format that it was written in";
    }

    private String part() {
        return isKey ? "key" : "value";
    }

    /** Adds the topic to the registry's errors. */
    private static <T> T naming(String topic, Supplier<T> call) {
        try {
            return call.get();
        } catch (RegistryRefusedException e) {
            throw new RegistryRefusedException(
                    "Topic " + topic + ": " + e.getMessage(), e.getCause(), e.isIncompatible());
        } catch (RegistryUnavailableException e) {
            throw new RegistryUnavailableException("Topic " + topic + ": " + e.getMessage(), e.getCause());
        }
    }

    /** {@link Schema#equals} allocates, and walks both schemas. */
    private static boolean isSame(Object one, Object other) {
        return one == other;
    }
}
