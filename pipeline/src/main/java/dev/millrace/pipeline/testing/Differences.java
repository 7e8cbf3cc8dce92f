package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares records field by field, and numbers by their value. */
final class Differences {

    private Differences() {}

    /** Compares the parts that the expected record has, each in full. */
    static List<String> ofParts(JsonNode expected, JsonNode actual) {
        return expected.propertyStream()
                .flatMap(part -> of(part.getKey(), part.getValue(), actual.path(part.getKey())).stream())
                .toList();
    }

    static List<String> of(String path, JsonNode wanted, JsonNode actual) {
        List<String> differences = new ArrayList<>();
        if (wanted.isObject() && actual.isObject()) {
            Stream.concat(wanted.propertyStream(), actual.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .forEach(field ->
                            differences.addAll(of(path + "." + field, wanted.path(field), actual.path(field))));
        } else if (wanted.isArray() && actual.isArray()) {
            for (int i = 0; i < Math.max(wanted.size(), actual.size()); i++) {
                differences.addAll(of(path + "[" + i + "]", wanted.path(i), actual.path(i)));
            }
        } else if ((wanted.isNumber() && actual.isNumber())
                ? wanted.decimalValue().compareTo(actual.decimalValue()) != 0
                : !wanted.equals(actual)) {
            differences.add(path + ": expected " + shown(wanted) + ", got " + shown(actual));
        }
        return differences;
    }

    private static String shown(JsonNode value) {
        return value.isMissingNode() ? "nothing" : value.toString();
    }
}
