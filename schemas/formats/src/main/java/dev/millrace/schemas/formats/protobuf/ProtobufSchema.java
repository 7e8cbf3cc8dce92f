package dev.millrace.schemas.formats.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.Descriptor;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectView;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.schemas.formats.type.Embedded;
import dev.millrace.schemas.formats.type.PayloadCodec;
import dev.millrace.schemas.formats.type.StringTypes;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/** A {@code .proto} file with its imports. Any thread. */
public final class ProtobufSchema implements ParsedSchema, ConnectView {

    private final ProtoFile file;

    /** Null for the first one. */
    private final @Nullable Descriptor main;

    private final MessageIndexes indexes;
    private final MessageReader decoded = new MessageReader(MessageType.cached(false), true, false);
    private final MessageWriter writer = new MessageWriter(MessageType.cached(false));
    private final PayloadCodec.Reader natural = reader(ProtobufMapping.NATURAL);

    ProtobufSchema(ProtoFile file) {
        this(file, null);
    }

    private ProtobufSchema(ProtoFile file, @Nullable Descriptor main) {
        this.file = file;
        this.main = main;
        this.indexes = new MessageIndexes(file.descriptor());
    }

    @Override
    public Optional<ParsedSchema> withMessage(String name) {
        return withNested(messages())
                .filter(type -> ("." + type.getFullName()).endsWith("." + name))
                .min(Comparator.comparingInt(type -> type.getFullName().length()))
                .map(type -> new ProtobufSchema(file, type));
    }

    private static Stream<Descriptor> withNested(List<Descriptor> types) {
        return types.stream().flatMap(type -> Stream.concat(Stream.of(type), withNested(type.getNestedTypes())));
    }

    @Override
    public @Nullable String otherMessage(byte[] record, int offset) throws ValueException {
        Descriptor type = indexes.read(record, offset).type();
        return type.equals(main()) ? null : type.getFullName();
    }

    @Override
    public String canonicalText() {
        return TextWriter.write(file.declared(), new Options(file.descriptor()));
    }

    @Override
    public String normalText() {
        return TextWriter.write(Qualified.sorted(file.descriptor()), new Options(file.descriptor()));
    }

    @Override
    public String serializedText() {
        return Base64.getEncoder()
                .encodeToString(Qualified.of(file.descriptor()).toByteArray());
    }

    @Override
    public void validate() {
        Validation.check(file);
    }

    @Override
    public List<String> problemsReading(ParsedSchema written, boolean lenient) {
        return Compatibility.problems(file.descriptor(), ((ProtobufSchema) written).file.descriptor());
    }

    @Override
    public byte[] toJson(byte[] record, int offset) throws ValueException {
        return Embedded.text(decoded.read(indexes.read(record, offset))).getBytes(UTF_8);
    }

    @Override
    public byte[] fromJson(String json) throws ValueException {
        return MessageIndexes.write(writer.message(main(), JsonReader.read(json)));
    }

    @Override
    public Map<String, Object> stringTypes() {
        return StringTypes.of(ConnectSchemas.forOtherVersions(main()));
    }

    @Override
    public Map<String, Map<Integer, String>> symbols(Predicate<String> isRead) {
        return Symbols.byField(withNested(messages())
                .flatMap(type -> type.getFields().stream())
                .filter(field -> isRead.test(Meta.of(field.getOptions()).nameOf(field.getName())))
                .toList());
    }

    @Override
    public Schema connectSchema() {
        return ConnectSchemas.of(main(), ProtobufMapping.NATURAL);
    }

    @Override
    public SchemaAndValue toConnect(byte[] record, int offset) throws ValueException {
        return natural.read(record, offset);
    }

    /** Returns the reader for the payloads of all messages in the file. */
    public PayloadCodec.Reader reader(ProtobufMapping mapping) {
        var values = new MessageValues(mapping);
        var messages = new MessageReader(MessageType.cached(mapping.datesAsStructs()), false, mapping.intEnums());
        Map<Descriptor, Schema> schemas = new ConcurrentHashMap<>();
        return (record, offset) -> {
            MessageIndexes.Payload payload = indexes.read(record, offset);
            Schema schema = schemas.computeIfAbsent(payload.type(), type -> ConnectSchemas.of(type, mapping));
            return new SchemaAndValue(schema, values.toConnect(schema, messages.read(payload)));
        };
    }

    /** Returns the writer for the values of a schema. It fills the message with that schema's name, or else the first one, by the names of fields. */
    public PayloadCodec.Writer writer(@Nullable Schema schema, ProtobufMapping mapping) {
        var values = new MessageValues(mapping);
        Descriptor type = Objects.requireNonNullElseGet(message(GeneratedFile.nameOf(schema)), this::main);
        return value -> MessageIndexes.write(writer.message(type, values.fromConnect(schema, value)));
    }

    /** Returns the message that is not nested and has the last part of a name. */
    @Nullable
    Descriptor message(String fullName) {
        return file.descriptor().findMessageTypeByName(fullName.substring(fullName.lastIndexOf('.') + 1));
    }

    List<Descriptor> messages() {
        return file.descriptor().getMessageTypes();
    }

    boolean imports(String name) {
        return file.declared().getDependencyList().contains(name);
    }

    private Descriptor main() {
        return Optional.ofNullable(main)
                .or(() -> messages().stream().findFirst())
                .orElseThrow(() -> new InvalidSchemaException("The schema has no message: register one for the topic"));
    }
}
