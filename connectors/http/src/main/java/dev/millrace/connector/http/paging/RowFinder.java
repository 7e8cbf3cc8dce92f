package dev.millrace.connector.http.paging;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the rows in the answers of one listing. The first answer with rows decides their place, so a later one can't pass for an empty page. */
public final class RowFinder {

    private static final String WHOLE_BODY = ".";
    private static final Pattern USUAL = Envelope.named(
            "data|items|results?|records|values?|rows|entries|hits|content|elements|features|objects|nodes|edges|docs");
    private static final Pattern ASIDE =
            Pattern.compile("(?:.*\\.)?(?:errors|warnings|links|included|includes|meta|facets)(?:\\..*)?");

    private static final Pattern NOTES = Pattern.compile(".*(?:err|warn|message|fault).*");

    /** Ends the path of an object whose values are the rows. */
    private static final String EACH_VALUE = ".*";

    private static final String NAME_OF_VALUE = "_key";

    private final List<String> key;
    private final boolean hasNamedRows;
    private @Nullable String path;
    private boolean isOneRow;
    private List<String> otherLists = List.of();

    /** @param path null to search for it */
    public RowFinder(@Nullable String path, List<String> key) {
        this.hasNamedRows = path != null && path.endsWith(EACH_VALUE);
        this.path = path == null ? null : path.replaceFirst(Pattern.quote(EACH_VALUE) + "$", "");
        this.key = key;
    }

    /** Turns an object whose values are the rows into their list, so that their fields don't pass for facts about the paging. */
    public JsonNode withRowsAsList(JsonNode body) {
        return hasNamedRows ? withListAt(body, path + ".") : body;
    }

    /** @param place each of its names ends in a dot */
    private static JsonNode withListAt(JsonNode node, String place) {
        if (place.isEmpty() && node.isObject()) {
            ArrayNode rows = JsonNodeFactory.instance.arrayNode();
            node.forEachEntry(
                    (name, value) -> rows.add(JsonTrees.add(asRow(value), NAME_OF_VALUE, rows.textNode(name))));
            return rows;
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String step = field.getKey() + ".";
            if (place.startsWith(step)) {
                field.setValue(withListAt(field.getValue(), place.substring(step.length())));
            }
        }
        return node;
    }

    private static ObjectNode asRow(JsonNode value) {
        return value instanceof ObjectNode object
                ? object
                : JsonNodeFactory.instance.objectNode().set("value", value);
    }

    /** Returns null if the answer has no list of rows, or tells a failure. A single value becomes the field {@code value} of a row. */
    public @Nullable List<ObjectNode> rowsOf(Envelope answer) {
        String place = answer.body.isArray() ? WHOLE_BODY : path != null ? path : search(answer);
        if (place == null) {
            return null;
        }
        JsonNode found = place.equals(WHOLE_BODY) ? answer.body : JsonTrees.at(answer.body, place);
        if (!(found.isContainerNode() || found.isNull())
                || (!place.equals(WHOLE_BODY) && !answer.failures().isEmpty())) {
            return null;
        }
        path = found.isEmpty() || answer.body.isArray() ? path : place;
        isOneRow = found.isObject();
        answer.onRowsAt(place);
        return (isOneRow ? Stream.of(found) : found.valueStream())
                .map(row -> !hasKey(row) && hasKey(row.path("node")) ? row.path("node") : row) // An edge of GraphQL.
                .map(RowFinder::asRow)
                .toList();
    }

    /** Returns whether the last answer was a single row, whose fields say nothing about paging. */
    public boolean isOneRow() {
        return isOneRow;
    }

    /** Returns the lists that could as well be the place of the rows: empty ones, or those within the only row. */
    public List<String> otherLists() {
        return otherLists;
    }

    private @Nullable String search(Envelope answer) {
        if (hasKey(answer.body)) {
            otherLists = answer.lists.entrySet().stream()
                    .filter(list -> hasKey(list.getValue().path(0)))
                    .map(Map.Entry::getKey)
                    .toList();
            return WHOLE_BODY;
        }
        if (hasKey(answer.body.path("data"))) {
            return "data";
        }
        List<String> all = answer.lists.keySet().stream()
                .filter(list -> !Envelope.matches(ASIDE, list))
                .toList();
        List<String> shallow = all.stream()
                .filter(list -> answer.depthOf(list) <= Envelope.USUAL_DEPTH_MAX)
                .toList();
        List<String> lists = shallow.isEmpty() ? all : shallow;
        String resource = answer.url.getPath().replaceFirst("(\\.json|/)$", "").replaceFirst(".*/", "");
        Predicate<String> hasObjects =
                list -> requireNonNull(answer.lists.get(list)).path(0).isObject();
        Predicate<String> isEmpty =
                list -> requireNonNull(answer.lists.get(list)).isEmpty();
        List<Predicate<String>> clues = List.of(
                list -> list.replaceFirst(".*\\.", "").equalsIgnoreCase(resource),
                list -> Envelope.matches(USUAL, list),
                hasObjects,
                isEmpty);
        for (Predicate<String> clue : clues) {
            List<String> found = lists.stream().filter(clue).toList();
            if (found.size() > 1) {
                throw Code.INVALID_SETTING.error(
                        "the answer has the lists {}; name the right one in {http.rows}",
                        Printable.line(String.join(", ", found)));
            }
            if (!found.isEmpty()) {
                otherLists = clue.equals(hasObjects)
                        ? lists.stream()
                                .filter(isEmpty)
                                .filter(list -> !Envelope.matches(NOTES, list))
                                .toList()
                        : List.of();
                return found.get(0);
            }
        }
        return null;
    }

    private boolean hasKey(JsonNode object) {
        return !key.isEmpty() && key.stream().allMatch(object::hasNonNull);
    }
}
