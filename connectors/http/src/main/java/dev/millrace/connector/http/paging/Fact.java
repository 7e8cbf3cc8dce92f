package dev.millrace.connector.http.paging;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value beside the rows of an answer, with the usual meanings of its name. The names only explain facts: an unexplained fact may
 * tell a failure or a further page. So a name that is missing here costs a warning, and no row.
 *
 * @param place as in {@link Envelope}
 */
public record Fact(String place, String value) {

    private static final Pattern LEADS_ON =
            anyWord("next|cursor|continu|marker|more|scroll|resume|remaining|truncat|pagetoken");
    private static final Pattern REMAINING = anyWord("remaining");
    private static final Pattern POSITION =
            anyWord("prev|before|after|first|last|self|empty|sort|order|pageable|links?\\b|href|ur[il]\\b");
    private static final Pattern AMOUNT =
            anyWord("pag|offset|skip|start|end|from|to\\b|limit|size|max|count|total|num|results|hits");
    private static final Pattern PAGE_SIZE = anyWord("limit|size|per|max");
    private static final Pattern ROW_COUNT = lastWord("count|total|results|elements|items|hits|to|end|returned");
    private static final Pattern MEASURE = anyWord(
            "time|date|took|elapsed|duration|[mt]s$|generated|updated|version|quota|rate|cost|score|shards|extensions");
    private static final Pattern OF_REQUEST =
            lastWord("(?:request|req|trace|correlation|log) ?id|uuid|e ?tag|cached?|server");
    private static final Pattern LABEL = lastWord("object|kind|type|context|expand|schema|copyright|licen[cs]e");
    private static final Pattern GOOD = lastWord("ok|success\\w*|succeeded|status|result|done|complete\\w*");
    private static final Pattern STATUS = anyWord("\\w*code|status|state|ret|err|fault|fail");
    private static final Pattern BAD = anyWord("err|fail|incomplete|partial|timed");
    private static final Pattern PARTIAL =
            lastWord("(?:failed|failures|timed ?out|partial|incomplete)(?: count| shards| results?)?");

    private static Pattern anyWord(String beginnings) {
        return Pattern.compile("\\b(?:" + beginnings + ")");
    }

    private static Pattern lastWord(String words) {
        return Pattern.compile("\\b(?:" + words + ")$");
    }

    /** Returns the facts of an answer that have a value, and don't just repeat its request. */
    static Stream<Fact> of(Envelope answer, PageAddress request) {
        return answer.places()
                .map(place -> new Fact(place, answer.text(place)))
                .filter(fact -> !fact.value.isEmpty() && !fact.repeats(request));
    }

    /** A short number may be equal by chance, so it needs its parameter's name too. */
    private boolean repeats(PageAddress request) {
        return Stream.of(request.url().getPath().split("/")).anyMatch(value::equals)
                || request.parameters().entrySet().stream()
                        .anyMatch(parameter -> parameter.getValue().equals(value)
                                && ((value.length() > 2 && !isFlag()) || place.endsWith(parameter.getKey())));
    }

    /** Matches the words of the place, such as "meta next page" for {@code meta.nextPage}. */
    private boolean isNamed(Pattern words) {
        return words.matcher(place.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[^\\p{L}\\d]+", " ")
                        .toLowerCase(Locale.ROOT))
                .find();
    }

    boolean isInBody() {
        return !place.startsWith(Envelope.HEADER);
    }

    private boolean isFlag() {
        return value.equals("true") || value.equals("false");
    }

    /** Returns whether the value is a flag, a word or a sentence, unlike a number, a token, a time or a link. */
    public boolean isWord() {
        return value.matches("(?s)[\\p{L}_.!-]+|.*\\p{L}{2} .*");
    }

    /** Returns whether a change of it tells a failure. Another number may as well be a sum. */
    public boolean isStatus() {
        return isWord() || isNamed(STATUS);
    }

    private boolean isLink() {
        return value.matches("(?:https?://|[/?])\\S*");
    }

    private boolean isTimeOrDecimal() {
        return value.matches("\\d{4}-\\d\\d-\\d\\d.*|v?\\d+(\\.\\d+)+");
    }

    /** Returns whether it tells that a part of the request has failed, as {@code "timed_out": true} and {@code "failed": 2} do. */
    boolean tellsPartialResult() {
        return value.matches("true|[1-9]\\d*") && isNamed(PARTIAL);
    }

    /** Returns whether good answers usually differ in this fact. */
    boolean usuallyVaries() {
        return isLink()
                || isTimeOrDecimal()
                || isNamed(LEADS_ON)
                || isNamed(POSITION)
                || isNamed(OF_REQUEST)
                || (!isWord() && (isNamed(AMOUNT) || isNamed(MEASURE)));
    }

    /** Returns whether it tells a success, or the kind of the answer. */
    boolean isHarmless() {
        return value.matches("(?i)0|200|ok|success\\w*")
                || (value.equals("true") && isNamed(GOOD))
                || (value.equals("false") && isNamed(BAD))
                || (isNamed(LABEL) && !value.matches("(?i).*(err|fail).*"));
    }

    /** Returns whether it names this number of rows as the size of a page. */
    boolean isPageSize(int rows) {
        return isNamed(PAGE_SIZE) && !isNamed(MEASURE) && value.equals(Integer.toString(rows));
    }

    /** Returns whether its name says that the list goes on. The remaining requests of a rate limit don't. */
    boolean isNamedLikeNext() {
        boolean isOfRateLimit = isNamed(REMAINING) && (!isInBody() || isNamed(MEASURE));
        return isNamed(LEADS_ON) && !value.matches("false|0|-1") && !isOfRateLimit;
    }

    /** Returns whether it may lead to a further page, or count the rows of one, under a name that is not known for that. */
    boolean mayLeadOn(int rows, String pathOfRequest) {
        if (isHarmless() || isNamed(OF_REQUEST) || (isNamed(MEASURE) && !isWord()) || isNamed(LEADS_ON)) {
            return false;
        }
        if (isLink() || isFlag()) {
            return !isNamed(POSITION) && (isFlag() || value.contains("?") || value.contains(pathOfRequest + "/"));
        }
        if (value.matches("\\d{1,18}") && isNamed(AMOUNT)) {
            long number = Long.parseLong(value);
            return number > 1 && !isNamed(PAGE_SIZE) && !(number == rows && isNamed(ROW_COUNT));
        }
        return !isWord() && !isTimeOrDecimal();
    }

    /** Returns whether it is no flag or measure, and so could be the cursor if the last row has the same value. */
    boolean mayBeOfRow() {
        return !isFlag() && !isNamed(MEASURE) && !(isNamed(AMOUNT) && value.matches("\\d+"));
    }
}
