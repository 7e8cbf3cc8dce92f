package dev.millrace.schemas.converter.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import java.net.URLEncoder;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Field;

/** Makes names that Avro allows: ASCII letters, digits and underscores, without a digit at the start. */
final class AvroNames {

    private static final Pattern VALID = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern FORBIDDEN = Pattern.compile("\\W");
    private static final Set<String> PRIMITIVES =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");

    private AvroNames() {}

    /**
     * Returns the Avro name of each field. A valid name stays. Where a changed name equals another, it gets a hash of the
     * original, so the order of the fields does not matter.
     */
    static Map<String, String> ofFields(List<Field> fields, boolean scrubs) throws ValueException {
        List<String> originals = fields.stream().map(Field::name).sorted().toList();
        Map<String, Long> uses =
                originals.stream().collect(Collectors.groupingBy(name -> valid(name, scrubs), Collectors.counting()));
        Set<String> taken = new HashSet<>(uses.keySet());
        Map<String, String> names = new HashMap<>();
        for (String original : originals) {
            String name = valid(original, scrubs);
            if (!name.equals(original) && uses.getOrDefault(name, 0L) > 1) {
                if (scrubs) {
                    throw new ValueException("would get another field's name " + name
                                    + ": rename it, or set scrub.invalid.names to false")
                            .in(original);
                }
                name += "_" + Integer.toHexString(original.hashCode());
                while (!taken.add(name)) {
                    name += "_";
                }
            }
            names.put(original, name);
        }
        return names;
    }

    /** Returns the full name of a record, an enum or a fixed. */
    static String ofType(String name, boolean scrubs) {
        String valid = Arrays.stream(name.split("\\.", -1))
                .map(part -> valid(part, scrubs))
                .collect(Collectors.joining("."));
        return PRIMITIVES.contains(simple(valid)) ? valid + "_" : valid;
    }

    /** Returns a full name without its namespace. */
    static String simple(String fullName) {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    private static String valid(String name, boolean scrubs) {
        if (VALID.matcher(name).matches()) {
            return name;
        }
        String changed =
                scrubs ? FORBIDDEN.matcher(URLEncoder.encode(name, UTF_8)).replaceAll("_") : readable(name);
        if (changed.isEmpty()) {
            return "_";
        }
        return Character.isDigit(changed.charAt(0)) ? (scrubs ? "x" : "_") + changed : changed;
    }

    /** Drops accents, and writes the letters of other scripts as their code points. */
    private static String readable(String name) {
        StringBuilder ascii = new StringBuilder();
        Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFKD)
                .codePoints()
                .filter(point -> Character.getType(point) != Character.NON_SPACING_MARK)
                .forEach(point -> {
                    if (!Character.isLetterOrDigit(point)) {
                        ascii.append('_');
                    } else if (point < 0x80) {
                        ascii.append((char) point);
                    } else {
                        ascii.append('u').append(Integer.toHexString(point));
                    }
                });
        return ascii.toString();
    }
}
