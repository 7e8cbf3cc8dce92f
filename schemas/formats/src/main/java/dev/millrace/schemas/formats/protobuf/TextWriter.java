package dev.millrace.schemas.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Message;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes a descriptor as {@code .proto} text, from which {@link TextReader} makes the same descriptor. */
final class TextWriter {

    private final StringBuilder text = new StringBuilder();
    private final Options options;
    private final boolean isProto3;
    private String indent = "";

    private TextWriter(Options options, boolean isProto3) {
        this.options = options;
        this.isProto3 = isProto3;
    }

    static String write(FileDescriptorProto file, Options options) {
        var writer = new TextWriter(options, file.getSyntax().equals("proto3"));
        writer.file(file);
        return writer.text.toString();
    }

    private void file(FileDescriptorProto file) {
        line("syntax = \"" + (isProto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        gap();
        // The parser puts the public imports last.
        IntStream.range(0, file.getDependencyCount())
                .boxed()
                .sorted(Comparator.comparing(file.getPublicDependencyList()::contains))
                .forEach(i -> line("import " + (file.getPublicDependencyList().contains(i) ? "public " : "")
                        + Options.quoted(file.getDependency(i)) + ";"));
        gap();
        declare(file.getOptions());
        gap();
        file.getMessageTypeList().forEach(this::message);
        file.getEnumTypeList().forEach(this::enumeration);
        extensions(file.getExtensionList());
        file.getServiceList().forEach(this::service);
    }

    private void message(DescriptorProto message) {
        block("message " + message.getName(), () -> {
            declare(message.getOptions());
            message.getReservedRangeList().forEach(range -> range("reserved", range.getStart(), range.getEnd() - 1));
            message.getReservedNameList().forEach(name -> line("reserved " + Options.quoted(name) + ";"));
            message.getExtensionRangeList().forEach(range -> range("extensions", range.getStart(), range.getEnd() - 1));
            members(message);
            message.getEnumTypeList().forEach(this::enumeration);
            extensions(message.getExtensionList());
        });
    }

    /** A map declares a nested message. Records name messages by their place, so those before its entry are written before the map. */
    private void members(DescriptorProto message) {
        Map<String, DescriptorProto> nested = new LinkedHashMap<>();
        message.getNestedTypeList().forEach(type -> nested.put(type.getName(), type));
        Map<Integer, List<FieldDescriptorProto>> oneofs = message.getFieldList().stream()
                .filter(TextWriter::isInOneof)
                .collect(Collectors.groupingBy(FieldDescriptorProto::getOneofIndex, HashMap::new, Collectors.toList()));
        for (FieldDescriptorProto field : message.getFieldList()) {
            DescriptorProto entry = entryOf(field, nested);
            if (entry != null) {
                List<DescriptorProto> before = nested.values().stream()
                        .takeWhile(type -> !type.getName().equals(entry.getName()))
                        .filter(type -> !type.getOptions().getMapEntry())
                        .toList();
                before.forEach(type -> message(Objects.requireNonNull(nested.remove(type.getName()))));
                nested.remove(entry.getName());
                field("map<" + type(entry.getField(0)) + ", " + type(entry.getField(1)) + ">", field);
            } else if (!isInOneof(field)) {
                field(label(field) + type(field), field);
            } else if (oneofs.containsKey(field.getOneofIndex())) {
                oneof(message.getOneofDecl(field.getOneofIndex()), oneofs.remove(field.getOneofIndex()));
            }
        }
        nested.values().forEach(this::message);
    }

    private static boolean isInOneof(FieldDescriptorProto field) {
        return field.hasOneofIndex() && !field.getProto3Optional();
    }

    /**
     * Returns null unless {@code map} would declare the field's type. An entry that has come as a message stays one if others follow it,
     * since Confluent's clients for Java count only the messages of the text.
     */
    private static @Nullable DescriptorProto entryOf(FieldDescriptorProto field, Map<String, DescriptorProto> nested) {
        DescriptorProto entry = nested.get(Declarations.entryName(field.getName()));
        return entry != null
                        && entry.getOptions().getMapEntry()
                        && entry.getFieldCount() == 2
                        && !(Declarations.hasWrittenEntry(field)
                                && nested.values().stream()
                                        .dropWhile(type -> !type.equals(entry))
                                        .anyMatch(type -> !type.getOptions().getMapEntry()))
                        && field.getLabel() == Label.LABEL_REPEATED
                        && ("." + field.getTypeName()).endsWith("." + entry.getName())
                ? entry
                : null;
    }

    private void oneof(OneofDescriptorProto oneof, List<FieldDescriptorProto> fields) {
        block("oneof " + oneof.getName(), () -> {
            declare(oneof.getOptions());
            fields.forEach(field -> field(type(field), field));
        });
    }

    private String label(FieldDescriptorProto field) {
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> "repeated ";
            case LABEL_REQUIRED -> "required ";
            case LABEL_OPTIONAL -> !isProto3 || (field.getProto3Optional() && !field.hasExtendee()) ? "optional " : "";
        };
    }

    private static String type(FieldDescriptorProto field) {
        return field.hasTypeName() ? field.getTypeName() : Declarations.keyword(field.getType());
    }

    private void field(String type, FieldDescriptorProto field) {
        List<String> all = options.write(field.getOptions());
        if (field.hasJsonName() && !field.getJsonName().equals(Declarations.camelCase(field.getName()))) {
            all.add(0, "json_name = " + Options.quoted(field.getJsonName()));
        }
        if (field.hasDefaultValue()) {
            all.add(
                    0,
                    "default = "
                            + switch (field.getType()) {
                                case TYPE_STRING -> Options.quoted(field.getDefaultValue());
                                case TYPE_BYTES ->
                                    '"' + field.getDefaultValue() + '"'; // The descriptor has it with escapes.
                                default -> field.getDefaultValue();
                            });
        }
        numbered(type + " " + field.getName(), field.getNumber(), all);
    }

    private void enumeration(EnumDescriptorProto type) {
        block("enum " + type.getName(), () -> {
            declare(type.getOptions());
            type.getReservedRangeList().forEach(range -> range("reserved", range.getStart(), range.getEnd()));
            type.getReservedNameList().forEach(name -> line("reserved " + Options.quoted(name) + ";"));
            type.getValueList()
                    .forEach(value -> numbered(value.getName(), value.getNumber(), options.write(value.getOptions())));
        });
    }

    private void extensions(List<FieldDescriptorProto> fields) {
        fields.forEach(field -> block("extend " + field.getExtendee(), () -> field(label(field) + type(field), field)));
    }

    private void service(ServiceDescriptorProto service) {
        block("service " + service.getName(), () -> {
            declare(service.getOptions());
            service.getMethodList()
                    .forEach(call -> block(
                            "rpc " + call.getName() + " (" + (call.getClientStreaming() ? "stream " : "")
                                    + call.getInputType() + ") returns (" + (call.getServerStreaming() ? "stream " : "")
                                    + call.getOutputType() + ")",
                            () -> declare(call.getOptions())));
        });
    }

    private void numbered(String start, int number, List<String> ownOptions) {
        line(start + " = " + number + (ownOptions.isEmpty() ? "" : " [" + String.join(", ", ownOptions) + "]") + ";");
    }

    private void range(String keyword, int first, int last) {
        line(keyword + " " + first
                + (first == last ? "" : " to " + (last == TextReader.FIELD_NUMBER_MAX ? "max" : last)) + ";");
    }

    private void declare(Message ownOptions) {
        options.write(ownOptions).forEach(option -> line("option " + option + ";"));
    }

    private void block(String head, Runnable body) {
        line(head + " {");
        String outer = indent;
        indent += "  ";
        body.run();
        indent = outer;
        line("}");
    }

    private void gap() {
        if (text.charAt(text.length() - 2) != '\n') {
            text.append('\n');
        }
    }

    private void line(String content) {
        text.append(indent).append(content).append('\n');
    }
}
