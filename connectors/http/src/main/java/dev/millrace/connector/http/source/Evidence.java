package dev.millrace.connector.http.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.connector.http.paging.AnswerShape;
import dev.millrace.connector.http.paging.Fact;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the answers in one listing of a resource, by comparing them with its good ones. An answer that has no rows and differs is an error
 * with the status 200, and fails the listing. Weaker signs leave a doubt: the rows arrive with a warning, and a mirror deletes none.
 */
final class Evidence {

    private static final int WAITING_ANSWERS_MAX = 1_000;
    private static final int FIELDS_MAX = 500;
    private static final int NAMED_PLACES_MAX = 5;
    private static final Pattern HAS_MORE = Pattern.compile("(?i)has_?(?:more|next_?page)");

    final ApiMemory memory;

    /** The most rows of an answer in this listing. */
    int rowsMax;

    private final AnswerShape shape;
    private final List<String> ignored;

    /** Whether an earlier listing had good answers. The first one learns from all its answers with rows. */
    final boolean isSettled;

    /** The excerpts of answers without rows, by their shapes. They wait, since the good answers of other parents may follow. */
    private final Map<Map<String, String>, String> waiting = new LinkedHashMap<>();

    private @Nullable Problem doubt;

    /** @param ignored the places that the user calls harmless */
    Evidence(ApiMemory memory, List<String> ignored) {
        this.memory = memory;
        this.shape = new AnswerShape(memory.shape);
        this.ignored = ignored;
        this.isSettled = !memory.placeOfRows.isEmpty();
    }

    void onRows(String place, int rows, Map<String, String> answer, Supplier<String> excerpt) {
        if (!memory.placeOfRows.isEmpty() && !memory.placeOfRows.equals(place)) {
            throw Code.INCOMPLETE_TARGET.error(
                    "an answer has no rows at {}, unlike the earlier ones, and may tell a failure ({}); if the API has changed, name the place in {http.rows}",
                    Printable.line(memory.placeOfRows),
                    excerpt.get());
        }
        memory.placeOfRows = place;
        rowsMax = Math.max(rowsMax, rows);
        memory.rowsMax = Math.max(memory.rowsMax, rows);
        String changed = isSettled ? namesOf(shape.differences(answer).stream().filter(Fact::isWord)) : "";
        if (changed.isEmpty()) {
            shape.learn(answer, rows);
        } else {
            doubtAnswer(changed, excerpt.get());
        }
        String failed = namesOf(AnswerShape.signsOfPartialResult(answer));
        if (!failed.isEmpty()) {
            doubtAnswer(failed, excerpt.get());
        }
    }

    /** @param others empty lists, which lose against the place of the rows only for that */
    void onOtherLists(String place, List<String> others) {
        String rivals = names(others.stream());
        if (!rivals.isEmpty()) {
            doubt(Code.INCOMPLETE_TARGET.of(
                    "The rows are taken from {}, though they may belong in the empty list {}; name their place in {http.rows}.",
                    Printable.line(place),
                    rivals));
        }
    }

    /** An envelope may have a field with the key's name, as the {@code id} of JSON-RPC. */
    void onListsWithinRow(List<String> lists) {
        String rivals = names(lists.stream());
        if (!rivals.isEmpty()) {
            doubt(Code.INCOMPLETE_TARGET.of(
                    "The whole answer is taken for one row, though the items of its list {} have the key too; name that list in {http.rows}, or a dot for the whole answer.",
                    rivals));
        }
    }

    /** Call it for an answer that is a list itself, to which the user's place of the rows does not apply. */
    void onPlainList(List<ObjectNode> items, @Nullable String place) {
        if (place != null
                && items.stream().anyMatch(item -> JsonTrees.at(item, place).isContainerNode())) {
            doubt(Code.INCOMPLETE_TARGET.of(
                    "The answer is a list, so its items are the rows, and not their field {}; remove {http.rows}, and unpack that field in a job.",
                    Printable.line(place)));
        }
    }

    /** A list within a row may have pages of its own, which are not read. Examples are connections of GraphQL, and the lines of Stripe's invoices. */
    void onNestedPages(List<ObjectNode> rows) {
        String cut = names(rows.stream()
                .flatMap(ObjectNode::propertyStream)
                .filter(field -> hasCutList(field.getValue()))
                .map(Map.Entry::getKey));
        if (!cut.isEmpty()) {
            doubt(Code.INCOMPLETE_TARGET.of(
                    "The list in the field {} of a row has further pages, which are not read; ask for more of its items, give it a source of its own, or list it in {http.ignore}.",
                    cut));
        }
    }

    private static boolean hasCutList(JsonNode value) {
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            if (field.getValue().booleanValue()
                    && HAS_MORE.matcher(field.getKey()).matches()) {
                return true;
            }
        }
        for (JsonNode part : value) {
            if (hasCutList(part)) {
                return true;
            }
        }
        return false;
    }

    void onSkippedRows(Stream<String> flags) {
        String named = names(flags);
        if (!named.isEmpty()) {
            doubt(Code.INCOMPLETE_TARGET.of(
                    "The rows before the first page are not read, though {} tells of some; begin with the first page, or list that field in {http.ignore}.",
                    named));
        }
    }

    /** Call it for the status 204 in place of a page that may well have rows. */
    void onNoContent() {
        if (!memory.placeOfRows.isEmpty() && !names(Stream.of("204")).isEmpty()) {
            doubt(
                    Code.INCOMPLETE_TARGET.of(
                            "Rows may be missing, since a page gets the status 204, unlike the good ones; check the service, or list 204 in {http.ignore}."));
        }
    }

    void onUnfinished() {
        if (!names(Stream.of("202")).isEmpty()) {
            doubt(
                    Code.INCOMPLETE_TARGET.of(
                            "Rows or values may be missing, since the status 202 tells that an answer is not finished; list again later, or list 202 in {http.ignore}."));
        }
    }

    void onNoRows(Map<String, String> answer, Supplier<String> excerpt) {
        waiting.computeIfAbsent(answer, first -> excerpt.get());
        if (waiting.size() >= WAITING_ANSWERS_MAX) {
            judgeWaitingAnswers();
        }
    }

    /** Returns whether an answer without rows is like the good ones so far. */
    boolean isUsual(Map<String, String> answer) {
        return namesOf(shape.differences(answer).stream()).isEmpty();
    }

    private void judgeWaitingAnswers() {
        boolean knowsGoodAnswers = !memory.placeOfRows.isEmpty();
        waiting.forEach((answer, excerpt) -> {
            List<Fact> strange = knowsGoodAnswers ? shape.differences(answer) : AnswerShape.unexplained(answer);
            String statuses = namesOf(strange.stream().filter(Fact::isStatus));
            if (knowsGoodAnswers && !statuses.isEmpty()) {
                throw failure(statuses, excerpt);
            }
            doubtAnswer(namesOf(strange.stream()), excerpt);
        });
        waiting.clear();
    }

    /**
     * Judges an answer that is one row without a key of its own, as an error would be too.
     *
     * @param failures its fields that usually tell a failure
     */
    void onLoneRow(ObjectNode row, List<String> failures, Supplier<String> excerpt) {
        Set<String> fields = fieldsOf(row);
        long missing = memory.fieldsOfAllRows.stream()
                .filter(field -> !fields.contains(field))
                .count();
        String failed = names(failures.stream());
        if (!failed.isEmpty() && missing > 0) {
            throw failure(failed, excerpt.get());
        }
        if (!failed.isEmpty() && memory.fieldsOfAnyRow.isEmpty()) {
            doubtAnswer(failed, excerpt.get());
            return;
        }
        String strange = missing > 0 && 2 * missing >= memory.fieldsOfAllRows.size()
                ? names(fields.stream().filter(field -> !memory.fieldsOfAnyRow.contains(field)))
                : "";
        if (isSettled && !strange.isEmpty()) {
            throw failure(strange, excerpt.get());
        }
        doubtAnswer(strange, excerpt.get());
        learnFields(row);
    }

    void learnFields(ObjectNode row) {
        Set<String> fields = fieldsOf(row);
        if (memory.fieldsOfAnyRow.isEmpty()) {
            memory.fieldsOfAllRows.addAll(fields);
        }
        memory.fieldsOfAllRows.retainAll(fields);
        if (memory.fieldsOfAnyRow.size() < FIELDS_MAX) {
            memory.fieldsOfAnyRow.addAll(fields);
        }
    }

    private static Set<String> fieldsOf(ObjectNode row) {
        return row.propertyStream()
                .filter(field -> !field.getValue().isNull())
                .map(Map.Entry::getKey)
                .limit(FIELDS_MAX)
                .collect(Collectors.toSet());
    }

    private static RuntimeException failure(String places, String excerpt) {
        return Code.INCOMPLETE_TARGET.error(
                "an answer differs from the good ones in {}, and may tell a failure ({}); check the service, or list harmless fields in {http.ignore}",
                places,
                excerpt);
    }

    private void doubtAnswer(String places, String excerpt) {
        if (!places.isEmpty()) {
            doubt(Code.INCOMPLETE_TARGET.of(
                    "Rows may be missing, since {} in an answer may tell a failure ({}); check the service, or list harmless fields in {http.ignore}.",
                    places,
                    excerpt));
        }
    }

    /** Notes that the listing may lack rows. The first reason counts. */
    void doubt(Problem reason) {
        doubt = doubt == null ? reason : doubt;
    }

    private String namesOf(Stream<Fact> facts) {
        return names(facts.map(Fact::place));
    }

    /** Returns some places for a message, without those that the user has listed. */
    String names(Stream<String> places) {
        return Printable.line(places.filter(place ->
                        ignored.stream().noneMatch(name -> name.equals("*") || (place + ".").startsWith(name + ".")))
                .sorted()
                .distinct()
                .limit(NAMED_PLACES_MAX)
                .collect(Collectors.joining(", ")));
    }

    /** Ends the listing. Returns null if it is whole. */
    @Nullable
    Problem end() {
        judgeWaitingAnswers();
        return doubt;
    }
}
