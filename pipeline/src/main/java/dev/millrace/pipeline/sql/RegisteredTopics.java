package dev.millrace.pipeline.sql;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.avro.StandardType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectView;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.schema.SchemaLanguages;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.StoredSchema;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.record.topic.TopicFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.kafka.connect.errors.DataException;

/** Describes a topic by the latest schemas of its subjects. */
public final class RegisteredTopics {
    private static final SqlType JSON = SqlType.of(ValueType.JSON);

    private RegisteredTopics() {}

    /** Returns none if the registry has no schema of the topic's values. */
    public static Optional<DescribedTopic> describe(String topic, RegistryConfig config) {
        Registry registry = config.registry();
        return columns(topic, config, registry, false)
                .map(columns -> columns(topic, config, registry, true)
                        .map(key -> DescribedTopic.withKey(
                                topic, columns, key.stream().map(Column::name).toList()))
                        .orElse(new DescribedTopic(topic, columns, null)));
    }

    private static Optional<List<Column>> columns(
            String topic, RegistryConfig config, Registry registry, boolean isKey) {
        var schemas = new TopicSchemas(config, registry, isKey);
        Schema any = Schema.create(Schema.Type.NULL);
        String subject = schemas.subject(topic, any);
        StoredSchema latest = registry.version(subject, Registry.LATEST);
        if (latest == null) {
            return Optional.empty();
        } else if (SchemaLanguages.has(latest.type())) {
            return Optional.of(columns(
                    subject,
                    LinkedSchema.of(registry, latest, "subject " + subject),
                    isKey ? List.of() : TopicFormat.messagesIn(config.originals())));
        }
        SqlType type = typeOf(AvroTypes.branches(schemas.latestSchema(topic, any)), List.of());
        return Optional.of(type.kind() == ValueType.STRUCT ? type.members() : List.of());
    }

    private static List<Column> columns(String subject, LinkedSchema schema, List<String> messages) {
        try {
            ParsedSchema file = SchemaLanguages.of(schema.type()).parse(schema.text(), schema.references());
            ParsedSchema chosen = messages.stream()
                    .flatMap(name -> file.withMessage(name).stream())
                    .findFirst()
                    .orElse(file);
            var type = ConnectView.of(chosen).connectSchema();
            return ConnectTypes.valueType(type) == ValueType.STRUCT ? SqlTypes.columns(type) : List.of();
        } catch (InvalidSchemaException e) {
            throw new DataException("subject " + subject + ": " + e.getMessage(), e);
        }
    }

    /** A union of several types is JSON, and so is a record within itself. */
    private static SqlType typeOf(List<Schema> branches, List<Schema> enclosing) {
        List<Schema> members = AvroTypes.members(branches);
        if (members.size() != 1 || enclosing.contains(members.get(0))) {
            return JSON;
        }
        Schema type = members.get(0);
        StandardType standard = StandardType.of(type);
        LogicalType named = LogicalType.of(type.getProp(Props.NAME), type.getObjectProp(Props.VERSION) != null);
        LogicalType logical = named == null && standard != null ? standard.logicalType() : named;
        if (logical == LogicalType.CONNECT_DECIMAL) {
            return decimal(type);
        }
        return logical != null ? SqlTypes.scalar(logical.valueType(), logical) : plain(type, enclosing);
    }

    private static SqlType plain(Schema type, List<Schema> enclosing) {
        return switch (type.getType()) {
            case RECORD -> {
                List<Schema> path =
                        Stream.concat(enclosing.stream(), Stream.of(type)).toList();
                yield withMembers(
                        ValueType.STRUCT,
                        type.getFields().stream()
                                .map(field -> new Column(
                                        AvroTypes.connectName(field), typeOf(AvroTypes.usedBranches(field), path)))
                                .toList());
            }
            case ARRAY ->
                withMembers(
                        ValueType.ARRAY,
                        List.of(new Column(
                                "element", typeOf(AvroTypes.usedBranches(type.getElementType(), type), enclosing))));
            case MAP ->
                withMembers(
                        ValueType.MAP,
                        List.of(
                                new Column("key", SqlType.of(ValueType.STRING)),
                                new Column("value", typeOf(AvroTypes.branches(type.getValueType()), enclosing))));
            case BOOLEAN -> SqlType.of(ValueType.BOOLEAN);
            case INT -> SqlType.of(ValueType.INT32);
            case LONG -> SqlType.of(ValueType.INT64);
            case FLOAT -> SqlType.of(ValueType.FLOAT32);
            case DOUBLE -> SqlType.of(ValueType.FLOAT64);
            case STRING, ENUM -> SqlType.of(ValueType.STRING);
            case BYTES, FIXED -> SqlType.of(ValueType.BYTES);
            case UNION, NULL -> JSON;
        };
    }

    private static SqlType withMembers(ValueType kind, List<Column> members) {
        return new SqlType(kind, 0, 0, members);
    }

    /** The converter gives Avro a precision also where the column declares none. */
    private static SqlType decimal(Schema type) {
        boolean isOpen = type.getObjectProp(Props.PARAMETERS) instanceof Map<?, ?> parameters
                && !parameters.containsKey(Props.DECLARED_PRECISION);
        try {
            return SqlTypes.decimal(
                    isOpen ? 0 : AvroTypes.number(type, Props.PRECISION, 0), AvroTypes.number(type, Props.SCALE, 0));
        } catch (ValueException e) {
            throw new DataException("a field " + e.getMessage() + ": correct it in the registry", e);
        }
    }
}
