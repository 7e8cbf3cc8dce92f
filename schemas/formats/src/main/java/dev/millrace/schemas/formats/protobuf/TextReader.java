package dev.millrace.schemas.formats.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;

/** Turns {@code .proto} text into the descriptor that {@code protoc} makes of it, but for names, which stay as they are written. */
final class TextReader {

    private static final Pattern MAP = Pattern.compile("map<([^,]+), *(.+)>");

    private static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'";

    /** Matches comments and quoted texts, to pass over them. Its groups are an octal number, and the texts of a default. */
    private static final Pattern MISREAD = Pattern.compile(
            "//[^\\n]*|/\\*.*?(?:\\*/|\\z)|" + QUOTED + "|[\"'].*"
                    + "|(?<![\\w.]|[eE][+-])(0[0-7]{1,22})(?![\\w.])"
                    + "|(?<![\\w.])default\\s*=((?:\\s*+(?:" + QUOTED + "))++)",
            Pattern.DOTALL);

    /** The end of the range {@code to max} in a message. */
    static final int FIELD_NUMBER_MAX = 536_870_911;

    private static final Comparator<Location> AS_WRITTEN =
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);

    private final String name;
    private final ProtoFileElement file;
    private final boolean isProto3;

    TextReader(String name, String text) {
        this.name = name;
        try {
            this.file = ProtoParser.Companion.parse(
                    Location.get(name), respelled(text.startsWith("\uFEFF") ? text.substring(1) : text));
        } catch (RuntimeException e) { // Wire answers bad input with several classes.
            throw Linker.invalid(name, e);
        }
        this.isProto3 = file.getSyntax() == Syntax.PROTO_3;
    }

    /** Wire would read {@code 010} as ten, where protoc reads eight. It also knows only some escapes, so a default reaches it as its bytes. */
    private static String respelled(String text) {
        return MISREAD.matcher(text).replaceAll(match -> {
            if (match.group(1) != null) {
                return new BigInteger(match.group(1), 8).toString();
            }
            return match.group(2) == null
                    ? "$0"
                    : Matcher.quoteReplacement("default = \"" + asBytes(match.group(2)) + '"');
        });
    }

    private static String asBytes(String literals) {
        var bytes = new StringBuilder();
        for (Matcher literal = Pattern.compile(QUOTED, Pattern.DOTALL).matcher(literals); literal.find(); ) {
            try {
                HexFormat.of()
                        .withPrefix("\\x")
                        .formatHex(
                                bytes,
                                TextFormat.unescapeBytes(literals.substring(literal.start() + 1, literal.end() - 1))
                                        .toByteArray());
            } catch (TextFormat.InvalidEscapeSequenceException e) {
                throw new IllegalArgumentException("a default has an unknown escape", e);
            }
        }
        return bytes.toString();
    }

    FileDescriptorProto read(Options options) {
        var proto = FileDescriptorProto.newBuilder().setName(name).addAllDependency(file.getImports());
        if (file.getSyntax() != null) {
            proto.setSyntax(file.getSyntax().toString());
        }
        if (file.getPackageName() != null) {
            proto.setPackage(file.getPackageName());
        }
        for (String imported : file.getPublicImports()) {
            proto.addPublicDependency(proto.getDependencyCount()).addDependency(imported);
        }
        proto.addAllDependency(file.getWeakImports());
        options.read(file.getOptions(), proto::getOptionsBuilder);
        for (TypeElement type : file.getTypes()) {
            if (type instanceof MessageElement message) {
                proto.addMessageType(message(message, options));
            } else {
                proto.addEnumType(enumeration((EnumElement) type, options));
            }
        }
        proto.addAllExtension(extensions(file.getExtendDeclarations(), options));
        file.getServices().forEach(service -> proto.addService(service(service, options)));
        return proto.build();
    }

    private DescriptorProto message(MessageElement element, Options options) {
        if (!element.getGroups().isEmpty()
                || element.getOneOfs().stream()
                        .anyMatch(oneof -> !oneof.getGroups().isEmpty())) {
            throw Linker.withGroup(element.getName());
        }
        var message = DescriptorProto.newBuilder().setName(element.getName());
        options.read(element.getOptions(), message::getOptionsBuilder);
        // A record names its message by its place among the nested ones, which include the entries of maps.
        Map<Location, DescriptorProto> nested = new TreeMap<>(AS_WRITTEN);
        Map<Location, FieldDescriptorProto.Builder> fields = new TreeMap<>(AS_WRITTEN);
        for (TypeElement type : element.getNestedTypes()) {
            if (type instanceof MessageElement inner) {
                nested.put(type.getLocation(), message(inner, options));
            } else {
                message.addEnumType(enumeration((EnumElement) type, options));
            }
        }
        for (OneOfElement oneof : element.getOneOfs()) {
            int index = message.getOneofDeclCount();
            options.read(oneof.getOptions(), message.addOneofDeclBuilder().setName(oneof.getName())::getOptionsBuilder);
            oneof.getFields()
                    .forEach(field -> fields.put(
                            field.getLocation(), field(field, options).setOneofIndex(index)));
        }
        for (FieldElement declared : element.getFields()) {
            FieldDescriptorProto.Builder field = field(declared, options);
            Matcher map = MAP.matcher(declared.getType());
            if (map.matches()) {
                DescriptorProto entry =
                        Declarations.mapEntry(field.getName(), typed(map.group(1)), typed(map.group(2)));
                nested.put(declared.getLocation(), entry);
                field.setLabel(Label.LABEL_REPEATED)
                        .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                        .setTypeName(entry.getName());
            } else if (isProto3 && declared.getLabel() == com.squareup.wire.schema.Field.Label.OPTIONAL) {
                field.setProto3Optional(true);
            }
            fields.put(declared.getLocation(), field);
        }
        fields.values().forEach(message::addField);
        Declarations.addOneofsOfOptionals(message);
        ranges(
                element.getReserveds().stream().map(ReservedElement::getValues),
                message::addReservedName,
                (first, last) ->
                        message.addReservedRangeBuilder().setStart(first).setEnd(last + 1));
        ranges(
                element.getExtensions().stream().map(ExtensionsElement::getValues),
                message::addReservedName,
                (first, last) ->
                        message.addExtensionRangeBuilder().setStart(first).setEnd(last + 1));
        return message.addAllNestedType(nested.values())
                .addAllExtension(extensions(element.getExtendDeclarations(), options))
                .build();
    }

    private FieldDescriptorProto.Builder field(FieldElement element, Options options) {
        FieldDescriptorProto.Builder field =
                typed(element.getType()).setName(element.getName()).setNumber(element.getTag());
        if (element.getLabel() == com.squareup.wire.schema.Field.Label.REPEATED) {
            field.setLabel(Label.LABEL_REPEATED);
        } else if (element.getLabel() == com.squareup.wire.schema.Field.Label.REQUIRED) {
            field.setLabel(Label.LABEL_REQUIRED);
        }
        String byDefault = element.getDefaultValue();
        if (byDefault != null) {
            field.setDefaultValue(
                    field.getType() == FieldDescriptorProto.Type.TYPE_BYTES
                            ? TextFormat.escapeBytes(byDefault.getBytes(ISO_8859_1))
                            : new String(byDefault.getBytes(ISO_8859_1), UTF_8));
        }
        if (element.getJsonName() != null) {
            field.setJsonName(element.getJsonName());
        }
        options.read(element.getOptions(), field::getOptionsBuilder);
        return field;
    }

    private static FieldDescriptorProto.Builder typed(String type) {
        var field = FieldDescriptorProto.newBuilder().setLabel(Label.LABEL_OPTIONAL);
        FieldDescriptorProto.Type scalar = Declarations.scalar(type);
        return scalar == null ? field.setTypeName(type) : field.setType(scalar);
    }

    private static EnumDescriptorProto enumeration(EnumElement element, Options options) {
        var type = EnumDescriptorProto.newBuilder().setName(element.getName());
        options.read(element.getOptions(), type::getOptionsBuilder);
        element.getConstants()
                .forEach(constant -> options.read(
                        constant.getOptions(),
                        type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag())
                                ::getOptionsBuilder));
        ranges(
                element.getReserveds().stream().map(ReservedElement::getValues),
                type::addReservedName,
                (first, last) -> type.addReservedRangeBuilder().setStart(first).setEnd(last));
        return type.build();
    }

    private static void ranges(
            Stream<List<Object>> lists, Consumer<String> names, BiConsumer<Integer, Integer> numbers) {
        lists.flatMap(List::stream).forEach(value -> {
            if (value instanceof IntRange range) {
                numbers.accept(range.getFirst(), range.getLast());
            } else if (value instanceof Integer number) {
                numbers.accept(number, number);
            } else {
                names.accept(value.toString());
            }
        });
    }

    private List<FieldDescriptorProto> extensions(List<ExtendElement> declarations, Options options) {
        return declarations.stream()
                .flatMap(extend -> extend.getFields().stream()
                        .map(field -> field(field, options)
                                .setExtendee(extend.getName())
                                .build()))
                .toList();
    }

    private static ServiceDescriptorProto service(ServiceElement element, Options options) {
        var service = ServiceDescriptorProto.newBuilder().setName(element.getName());
        options.read(element.getOptions(), service::getOptionsBuilder);
        element.getRpcs()
                .forEach(call -> options.read(
                        call.getOptions(),
                        service.addMethodBuilder()
                                .setName(call.getName())
                                .setInputType(call.getRequestType())
                                .setOutputType(call.getResponseType())
                                .setClientStreaming(call.getRequestStreaming())
                                .setServerStreaming(call.getResponseStreaming())::getOptionsBuilder));
        return service.build();
    }
}
