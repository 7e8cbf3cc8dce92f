package dev.millrace.connector.datagen.source.description;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** The generators of text. */
final class Texts {

    /** A doubled brace, a reference (group 1), a stray brace (group 2), or plain text. */
    private static final Pattern TEMPLATE_PART = Pattern.compile("\\{\\{|}}|\\{([^{}]+)}|([{}])|[^{}]+");

    private static final int UUID_LENGTH = 36;

    private Texts() {}

    static Generator template(YamlValue template, Map<String, Variable> scope) {
        List<Supplier<String>> parts = new ArrayList<>();
        long bytesMax = (long) Generator.SCALAR_BYTES + template.text().length();
        Matcher part = TEMPLATE_PART.matcher(template.text());
        while (part.find()) {
            if (part.group(2) != null) {
                throw template.error("has a stray brace: write {field}, or {{ and }} for the braces themselves");
            }
            if (part.group(1) == null) {
                String text = part.group().replace("{{", "{").replace("}}", "}");
                parts.add(() -> text);
            } else {
                Variable variable = variable(template, part.group(1), scope);
                bytesMax += variable.bytesMax();
                parts.add(() -> format(variable.value()));
            }
        }
        return new Generator(SchemaBuilder.string(), bytesMax, () -> {
            var text = new StringBuilder();
            for (Supplier<String> next : parts) {
                text.append(next.get());
            }
            return text.toString();
        });
    }

    private static Variable variable(YamlValue template, String name, Map<String, Variable> scope) {
        Variable variable = scope.get(name);
        if (variable == null) {
            throw template.error("{" + name + "} is not an earlier field: define it above"
                    + (scope.isEmpty() ? "" : ", or use " + String.join(", ", scope.keySet())));
        }
        Schema element = variable.schema();
        while (element.type() == Schema.Type.ARRAY) {
            element = element.valueSchema();
        }
        if (element.type() == Schema.Type.STRUCT) {
            throw template.error("{" + name + "} has nested fields: use a single value or a list of them");
        }
        return variable;
    }

    private static String format(@Nullable Object value) {
        if (value instanceof Date time) {
            return time.toInstant().toString();
        }
        if (value instanceof Double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Texts::format).collect(Collectors.joining(" "));
        }
        return Objects.toString(value, "");
    }

    static Generator uuid(YamlValue options, UniformRandomProvider random) {
        options.allowOnly(List.of());
        // The masks set version 4 and the variant of RFC 9562.
        return new Generator(
                SchemaBuilder.string(),
                UUID_LENGTH,
                () -> new UUID((random.nextLong() & ~0xF000L) | 0x4000L, (random.nextLong() >>> 2) | Long.MIN_VALUE)
                        .toString());
    }

    static Generator letters(YamlValue options, UniformRandomProvider random) {
        options.allowOnly(List.of("length"));
        int length = (int) options.require("length").integer(1, FieldParser.RECORD_BYTES_MAX);
        return new Generator(SchemaBuilder.string(), (long) Generator.SCALAR_BYTES + length, () -> {
            byte[] letters = new byte[length];
            for (int i = 0; i < length; i++) {
                letters[i] = (byte) random.nextInt('a', 'z' + 1);
            }
            return new String(letters, StandardCharsets.US_ASCII);
        });
    }
}
