package dev.millrace.cli.fuzz;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds bodies with extreme sizes, numbers and nesting, in the shapes that the routes expect. No value is an address, a
 * path or the class of a plugin, so the node has nothing to contact or to open. One thread.
 */
final class HttpBodies {

    private static final int BYTES_MAX = 4_000_000;

    /** By a part of the path. A hole is $ and the kind of its value: see {@link #filling}. */
    private static final Map<String, List<String>> SHAPES = new TreeMap<>(Map.ofEntries(
            Map.entry("/subjects", List.of("{'schema':$A}", "{'schema':$A,'references':$L,'id':$N,'metadata':$V}")),
            Map.entry("/schemas", List.of("{'schema':$A}")),
            Map.entry("/config", List.of("{'compatibility':$T}", "$M")),
            Map.entry("/mode", List.of("{'mode':$T}")),
            Map.entry("/connectors", List.of("{'name':$T,'config':$M}", "{'offsets':[{'partition':$M,'offset':$V}]}")),
            Map.entry("/replay", List.of("{'ids':$L,'limit':$N}")),
            Map.entry(
                    "/apply",
                    List.of(
                            "{'deployment':$T,'connectors':[{'name':$T,'config':$M,'claims':$L}],'topics':[],'flags':[]}")),
            Map.entry("/delete", List.of("{'connectors':$L,'deployments':$L,'dryRun':true}")),
            Map.entry("/rollback", List.of("{'revision':$N}")),
            Map.entry("/code", List.of("{'digests':$L}", "{'digest':$T,'sizeBytes':$N}")),
            Map.entry("/session", List.of("{'user':$T,'password':$T}")),
            Map.entry("/layout", List.of("$G")),
            Map.entry("/reset", List.of("{'to':$T,'shift':$T,'topics':$L,'partitions':[$N],'dryRun':true}")),
            Map.entry("/offsets", List.of("{'name':$T,'document':$J,'change':$N,'topics':$L}")),
            Map.entry(
                    "/search",
                    List.of("{'filter':$T,'limit':$N}", "{'key':$T,'offset':$N}", "{'cursor':$T}", "{'since':$T}")),
            Map.entry("/records", List.of("{'value':{'format':'json','text':$J},'partition':$N,'timestamp':$N}")),
            Map.entry(
                    "/topics",
                    List.of(
                            "{'name':$W,'partitions':$N,'settings':$M}",
                            "{'partitions':$N}",
                            "{'set':$M,'unset':$L}"))));

    private static final Pattern HOLE = Pattern.compile("\\$[A-Z]");

    private static final List<String> WORDS =
            List.of("", "0", "latest", "earliest", "all", "true", "json", "NONE", "BACKWARD", "-1", "1h", "é日本");

    private static final List<String> NUMBERS =
            List.of("1e999999999", "1e-999999999", "-0", "0.5", "9".repeat(999), "9".repeat(20_000), "NaN");

    private final Extremes draw;

    HttpBodies(Extremes draw) {
        this.draw = draw;
    }

    String forPath(String path) {
        List<String> shapes = SHAPES.entrySet().stream()
                .filter(shape -> path.contains(shape.getKey()))
                .flatMap(shape -> shape.getValue().stream())
                .toList();
        String shape = shapes.isEmpty() || draw.oneIn(4) ? draw.oneOf(List.of("$V", "$M")) : draw.oneOf(shapes);
        return HOLE.matcher(shape.replace('\'', '"'))
                .replaceAll(hole -> Matcher.quoteReplacement(
                        filling(draw.oneIn(12) ? "$V" : hole.group(), draw.oneIn(2) ? 20 : draw.size(BYTES_MAX))));
    }

    private String filling(String hole, int bytes) {
        return switch (hole) {
            case "$W" -> quoted(word());
            case "$T" -> quoted(text(bytes));
            case "$N" -> number();
            case "$L" -> joined("[", bytes / 10, names(), "]");
            case "$M" -> {
                IntFunction<String> names = names();
                yield joined("{", bytes / 16, i -> names.apply(i) + ":\"1\"", "}");
            }
            case "$J" -> quoted(value(bytes));
            case "$A" -> quoted(schema(bytes));
            case "$G" -> graph();
            default -> value(bytes);
        };
    }

    String word() {
        return draw.oneOf(draw.oneIn(3) ? WORDS : FuzzedNode.NAMES);
    }

    String number() {
        return draw.oneIn(5) ? draw.oneOf(NUMBERS) : Long.toString(draw.number());
    }

    String text(int bytes) {
        return switch (draw.below(8)) {
            case 0 -> "x".repeat(bytes);
            case 1 -> draw.expression();
            case 2 -> number();
            case 3 -> "(".repeat(bytes / 2) + "a" + ")".repeat(bytes / 2);
            case 4 ->
                draw.oneOf(List.of("not ", "a and ", "- ", "a.", "{a: ", "&a [*a,", "${", "\\"))
                        .repeat(bytes / 6);
            default -> word();
        };
    }

    private IntFunction<String> names() {
        return switch (draw.below(3)) {
            case 0 -> i -> "\"n" + i + "\"";
            case 1 -> i -> "\"" + Extremes.colliding(i) + "\"";
            default -> i -> "\"" + FuzzedNode.NAMES.get(0) + "\"";
        };
    }

    private String value(int bytes) {
        int depth = draw.oneIn(2) ? Math.min(bytes / 6, 995) : bytes / 6;
        return switch (draw.below(8)) {
            case 0 -> "[".repeat(depth) + "]".repeat(depth);
            case 1 -> "{\"a\":".repeat(depth) + "1" + "}".repeat(depth);
            case 2 -> joined("[", bytes / 3, i -> "{}", "]");
            case 3 -> joined("[", bytes / 5, i -> "[[]]", "]");
            case 4 -> number();
            case 5 -> "null";
            case 6 -> quoted(text(bytes));
            default -> filling("$M", bytes);
        };
    }

    /** Returns an Avro schema. */
    private String schema(int bytes) {
        int depth = Math.min(bytes / 30, draw.oneOf(List.of(300, 990, BYTES_MAX)));
        String record = "{\"type\":\"record\",\"name\":\"r\",\"fields\":[";
        return switch (draw.below(6)) {
            case 0 -> "{\"type\":\"array\",\"items\":".repeat(depth) + "\"int\"" + "}".repeat(depth);
            case 1 -> joined(record, bytes / 40, i -> "{\"name\":\"f" + i + "\",\"type\":\"int\"}", "]}");
            case 2 -> joined("{\"type\":\"enum\",\"name\":\"e\",\"symbols\":[", bytes / 12, names(), "]}");
            // Each record has two fields of the one before it, so the expanded schema doubles with each.
            case 3 -> joined("[", Math.min(bytes / 150, 2_000), HttpBodies::doubling, "]");
            case 4 -> "{\"type\":\"fixed\",\"name\":\"f\",\"size\":" + number() + "}";
            default -> value(bytes);
        };
    }

    private static String doubling(int index) {
        String inner = index == 0 ? "int" : "r" + (index - 1);
        return "{'type':'record','name':'r%d','fields':[{'name':'a','type':'%s'},{'name':'b','type':'%s'}]}"
                .formatted(index, inner, inner)
                .replace('\'', '"');
    }

    private String graph() {
        int nodes = draw.size(320);
        String size = draw.oneIn(4) ? number() : "100";
        return joined("{\"nodes\":[", nodes, i -> "{\"width\":" + size + ",\"height\":" + size + "}", "],")
                + joined(
                        "\"edges\":[",
                        draw.size(640),
                        i -> "{\"from\":" + draw.below(nodes) + ",\"to\":" + draw.below(nodes) + "}",
                        "]}");
    }

    private static String joined(String start, int count, IntFunction<String> element, String end) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(",", start, end));
    }

    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }
}
