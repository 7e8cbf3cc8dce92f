package dev.millrace.connector.http.paging;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Learns the fields beside the rows from an API's good answers, which are those with rows. An error with the status 200 then shows by its
 * difference, in whatever words: {@code "status": "error"} where all good answers have {@code "success"}, or a {@code message} that none has.
 */
public final class AnswerShape {

    /** Stands for any value, at a place where good answers vary. */
    private static final String ANY = "*";

    /** Stands for a value that is too long for a code, and for the numbers in a word. */
    private static final String OPAQUE = "#";

    private static final int CODE_LENGTH_MAX = 6;
    private static final int WORD_LENGTH_MAX = 60;
    private static final int WORDS_MAX = 2;
    private static final int PLACES_MAX = 200;

    /** The values of the good answers, by their places. */
    private final Map<String, SortedSet<String>> known;

    /** @param known the storage for what it learns */
    public AnswerShape(Map<String, SortedSet<String>> known) {
        this.known = known;
    }

    /** Returns the values of an answer that could tell a failure, by their places. */
    public static SortedMap<String, String> of(Envelope answer, PageAddress request, Paging paging) {
        SortedMap<String, String> values = new TreeMap<>();
        Fact.of(answer, request)
                .filter(fact -> fact.isInBody() && answer.isNear(fact.place()))
                .filter(fact -> fact.tellsPartialResult() || !fact.usuallyVaries())
                .filter(fact -> !fact.place().equals(paging.place()))
                .forEach(fact -> values.put(withoutNumbers(fact.place()), valueOf(fact)));
        answer.lists.forEach((place, list) -> {
            if (!list.isEmpty()
                    && answer.isNear(place)
                    && !place.equals(answer.placeOfRows())
                    && !new Fact(place, OPAQUE).usuallyVaries()) {
                values.put(withoutNumbers(place), OPAQUE);
            }
        });
        return values;
    }

    private static String valueOf(Fact fact) {
        if (!fact.isWord()) {
            return fact.value().length() > CODE_LENGTH_MAX ? OPAQUE : fact.value();
        }
        String word = withoutNumbers(fact.value());
        return word.substring(0, Math.min(word.length(), WORD_LENGTH_MAX));
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("\\d+", OPAQUE);
    }

    /** Learns from a good answer. A number that changes, or that equals the number of the rows, is no status. */
    public void learn(Map<String, String> answer, int rows) {
        answer.forEach((place, value) -> {
            var fact = new Fact(place, value);
            if (fact.tellsPartialResult() || (known.size() >= PLACES_MAX && !known.containsKey(place))) {
                return;
            }
            Set<String> values = known.computeIfAbsent(place, first -> new TreeSet<>());
            values.add(value);
            if (values.contains(ANY)
                    || values.size() > (fact.isWord() ? WORDS_MAX : 1)
                    || (rows > 1 && !fact.isStatus() && value.equals(Integer.toString(rows)))) {
                values.clear();
                values.add(ANY);
            }
        });
    }

    /** Returns the facts of an answer that no good one had. A further field that is false or tells a success is no difference. */
    public List<Fact> differences(Map<String, String> answer) {
        return facts(answer)
                .filter(fact -> known.containsKey(fact.place())
                        ? Collections.disjoint(known.get(fact.place()), List.of(ANY, fact.value()))
                        : known.size() < PLACES_MAX && !fact.value().equals("false") && !fact.isHarmless())
                .toList();
    }

    /** Returns the facts that no usual name explains, for an API that has not given a good answer yet. */
    public static List<Fact> unexplained(Map<String, String> answer) {
        return facts(answer).filter(fact -> !fact.isHarmless()).toList();
    }

    /** Returns the facts that tell a partial result. They count even in the first answer, and are never learned as good. */
    public static Stream<Fact> signsOfPartialResult(Map<String, String> answer) {
        return facts(answer).filter(Fact::tellsPartialResult);
    }

    private static Stream<Fact> facts(Map<String, String> answer) {
        return answer.entrySet().stream().map(each -> new Fact(each.getKey(), each.getValue()));
    }
}
