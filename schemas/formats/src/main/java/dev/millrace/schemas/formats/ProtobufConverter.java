package dev.millrace.schemas.formats;

import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.schema.SchemaLanguage;
import dev.millrace.rows.schema.SymbolChanges;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.Subject;
import dev.millrace.schemas.formats.protobuf.GeneratedFile;
import dev.millrace.schemas.formats.protobuf.ProtobufLanguage;
import dev.millrace.schemas.formats.protobuf.ProtobufMapping;
import dev.millrace.schemas.formats.protobuf.ProtobufSchema;
import dev.millrace.schemas.formats.type.PayloadCodec;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Converts keys or values to Protobuf in Confluent's wire format, and back. Its settings have the names of Confluent's converter. */
@SuppressWarnings("NullAway.Init") // A plugin is configured after its construction.
public final class ProtobufConverter extends RegistryConverter {

    private static final String EXACT = "exact.types";
    private static final String ENHANCED = "enhanced.protobuf.schema.support";
    private static final String INT_ENUMS = "int.for.enums";
    private static final String WRAPPERS = "wrapper.for.nullables";
    private static final String OPTIONALS = "optional.for.nullables";
    private static final String KEEP_NULLS = "ignore.default.for.nullables";
    private static final String IMPORT_DECIMAL = "import.decimal";
    private static final String DATE_STRUCTS = "dates.as.structs";
    private static final String FLAT_ONEOFS = "flatten.unions";
    private static final String NUMBERED_ONEOFS = "generate.index.for.unions";

    private final ProtobufLanguage language = new ProtobufLanguage();
    private final SymbolChanges symbolChanges = new SymbolChanges();
    private ProtobufMapping mapping;

    public ProtobufConverter() {
        super(SchemaLanguage.PROTOBUF);
    }

    @Override
    public ConfigDef config() {
        return withUnsupported(RegistryConfig.definition(), "generate.struct.for.nulls", "generalized.sum.type.support")
                .define(
                        EXACT,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether times keep their nanoseconds, and uint64 is a decimal. If not, they have Confluent's types: times are cut to milliseconds, and uint64 is int64.")
                .define(ENHANCED, BOOLEAN, false, LOW, "Whether the name of a struct has its message's package.")
                .define(INT_ENUMS, BOOLEAN, false, LOW, "Whether an enum is read as its number.")
                .define(
                        WRAPPERS,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether optional values are written as wrappers such as StringValue, and those are read as their values.")
                .define(
                        OPTIONALS,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether optional values are written as optional fields. If not, a null is read as 0 or empty text.")
                .define(
                        KEEP_NULLS,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether the null of an optional field stays null. If not, the field's default is written.")
                .define(
                        IMPORT_DECIMAL,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether a new subject gets confluent.type.Decimal, and not a nested message with its fields. Confluent's converter needs it, and its clients for Python and Node can't read it.")
                .define(
                        DATE_STRUCTS,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether Google's Date and TimeOfDay are read as structs, which also hold a month without a day, and 24:00.")
                .define(
                        FLAT_ONEOFS,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether the fields of a oneof are read among the other fields, and not as a struct.")
                .define(
                        NUMBERED_ONEOFS,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether the name of a oneof's struct ends in its index, as in payment_0.");
    }

    @Override
    void configure(RegistryConfig config) {
        ProtobufMapping.Oneofs grouped =
                config.getBoolean(NUMBERED_ONEOFS) ? ProtobufMapping.Oneofs.NUMBERED : ProtobufMapping.Oneofs.NAMED;
        mapping = new ProtobufMapping(
                config.getBoolean(EXACT),
                config.getBoolean(ENHANCED),
                config.getBoolean(INT_ENUMS),
                config.getBoolean(WRAPPERS),
                config.getBoolean(OPTIONALS),
                config.getBoolean(KEEP_NULLS),
                config.getBoolean(IMPORT_DECIMAL),
                config.getBoolean(DATE_STRUCTS),
                config.getBoolean(FLAT_ONEOFS) ? ProtobufMapping.Oneofs.FLAT : grouped);
    }

    @Override
    PayloadCodec.Reader reader(String topic, LinkedSchema written) {
        ProtobufSchema schema = parse(written);
        symbolChanges.add(topic, schema.symbols(field -> !mapping.intEnums()));
        return schema.reader(mapping);
    }

    @Override
    Writing writing(@Nullable Schema schema, Function<String, Subject> subjectOfName) throws ValueException {
        Subject subject = subjectOfName.apply(GeneratedFile.nameOf(schema));
        LinkedSchema prescribed = subject.prescribed();
        if (prescribed != null) {
            return new Writing(parse(prescribed).writer(schema, mapping), prescribed::id);
        } else if (schema == null) {
            throw new ValueException("has no schema")
                    .withRemedy("register one, and set use.latest.version=true and auto.register.schemas=false");
        }
        LinkedSchema latest = subject.latest();
        ProtobufSchema own = GeneratedFile.of(schema, mapping, latest == null ? null : parse(latest));
        // Another converter or a person has registered the versions, whose options differ from those of a generated
        // one.
        if (latest != null && subject.refusesToRegister(own.canonicalText())) {
            return new Writing(parse(latest).writer(schema, mapping), latest::id);
        }
        return new Writing(own.writer(schema, mapping), () -> subject.idOf(own.canonicalText()));
    }

    private ProtobufSchema parse(LinkedSchema schema) {
        return language.parse(schema.text(), schema.references());
    }
}
