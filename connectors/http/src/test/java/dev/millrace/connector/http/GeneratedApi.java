package dev.millrace.connector.http;

import dev.millrace.connector.http.MockApi.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * An API with a random style of paging, random names, a cap on its pages, and errors with the status 200. Two things that no client could
 * notice are left out: an error that equals a good answer without rows, and an odd cap without a sign and without a usual parameter.
 */
final class GeneratedApi implements Function<MockApi.Call, Reply> {

    private enum Style {
        LINK_IN_HEADER,
        LINK_IN_BODY,
        TOKEN_IN_BODY,
        TOKEN_IN_HEADER,
        FLAG,
        OFFSET,
        PAGE
    }

    /** The field of good answers, and the fields in its place in an error. */
    private record Status(String good, String bad) {}

    final List<Integer> ids = new CopyOnWriteArrayList<>();
    final String path;

    /** The number of the requests until an error; negative for none. */
    volatile int untilError = -1;

    private final Random random;
    private final Style style;
    private final int cap;
    private final int firstPage;
    private final String parameter;
    private final String next;
    private final String rows;
    private final String total;
    private final String position;
    private final String wrapper;
    private final String token;
    private final List<String> flags;
    private final Status status;
    private final String noise;
    private final String noRows;
    private final boolean omitsLast;

    GeneratedApi(Random random) {
        this.random = random;
        style = oneOf(Style.values());
        parameter = switch (style) {
            case OFFSET -> oneOf("offset", "offset", "skip", "versatz");
            case PAGE, LINK_IN_HEADER, LINK_IN_BODY -> oneOf("page", "page", "seite");
            case FLAG -> oneOf("starting_after", "nach");
            case TOKEN_IN_BODY, TOKEN_IN_HEADER -> oneOf("cursor", "pageToken", "ab");
        };
        next = switch (style) {
            case LINK_IN_BODY -> oneOf("next", "nextLink", "suivant");
            case TOKEN_IN_HEADER -> oneOf("X-Next-Cursor", "X-Ms-Continuation", "X-Resume-At");
            case FLAG -> oneOf("has_more", "hasNext", "mehr");
            default -> oneOf("next_cursor", "nextPageToken", "weiter", "bookmark");
        };
        boolean isSignless = (style == Style.OFFSET || style == Style.PAGE) && !parameter.matches("offset|page");
        cap = isSignless ? oneOf(10, 20, 25) : oneOf(2, 3, 7, 10, 25);
        path = oneOf("/things", "/things?limit=100", "/things?per_page=" + cap);
        firstPage = style == Style.PAGE ? oneOf(0, 1, 1) : 1;
        rows = oneOf("data", "items", "things", "zeilen");
        total = oneOf("", "", "total", "gesamt");
        position = style == Style.OFFSET || style == Style.PAGE ? oneOf("", parameter) : "";
        wrapper = oneOf("", "meta", "navigation");
        token = oneOf("t%d", "%d", "Y3Vyc29y%d==");
        flags = oneOf(List.of("false", "true"), List.of("0", "1"));
        status = oneOf(
                new Status("", "'message':'Try again later',"),
                new Status("", "'gedrosselt':true,"),
                new Status("'status':'success',", "'status':'error',"),
                new Status("'code':0,", "'code':429,"),
                new Status("'ret':1,", "'ret':-1,"),
                new Status("'ok':true,", "'ok':false,"),
                new Status("'erfolg':'ja',", "'erfolg':'nein',"));
        noise = oneOf("", "'took':%d,", "'request_id':'r%d',");
        noRows = oneOf("[]", "null");
        omitsLast = random.nextBoolean();
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Override
    public Reply apply(MockApi.Call call) {
        if (untilError-- == 0) {
            return Reply.of(200, "{%s'%s':%s}".formatted(status.bad, rows, noRows));
        }
        int asked = call.parameter(parameter) == null
                ? -1
                : Integer.parseInt(
                        call.parameter(parameter).replace("Y3Vyc29y", "").replaceAll("\\D", ""));
        int from = switch (style) {
            case OFFSET -> Math.max(0, asked);
            case PAGE, LINK_IN_HEADER, LINK_IN_BODY -> Math.max(0, asked - firstPage) * cap;
            default -> (int) ids.stream().filter(id -> id <= asked).count();
        };
        List<Integer> page = ids.stream().skip(from).limit(cap).toList();
        boolean hasMore = from + cap < ids.size();
        String link = "/things?" + parameter + "=" + (from / cap + 2);
        String cursor = hasMore ? token.formatted(page.get(cap - 1)) : "";
        List<String> facts = new ArrayList<>();
        if (style == Style.FLAG) {
            facts.add("'%s':%s".formatted(next, flags.get(hasMore ? 1 : 0)));
        } else if ((style == Style.LINK_IN_BODY || style == Style.TOKEN_IN_BODY) && (hasMore || !omitsLast)) {
            facts.add("'%s':%s"
                    .formatted(next, hasMore ? "'" + (style == Style.LINK_IN_BODY ? link : cursor) + "'" : null));
        }
        if (!total.isEmpty()) {
            facts.add("'%s':%d".formatted(total, ids.size()));
        }
        if (!position.isEmpty()) {
            facts.add("'%s':%d".formatted(position, style == Style.OFFSET ? from : from / cap + firstPage));
        }
        String beside =
                wrapper.isEmpty() ? String.join(",", facts) : "'%s':{%s}".formatted(wrapper, String.join(",", facts));
        return Reply.of(
                200,
                "{%s%s%s'%s':%s}"
                        .formatted(
                                status.good,
                                noise.formatted(random.nextInt(300)),
                                beside.isEmpty() ? "" : beside + ",",
                                rows,
                                page.stream().map(id -> "{'id':" + id + "}").toList()),
                style == Style.LINK_IN_HEADER && hasMore ? "Link: <" + link + ">; rel=next" : "",
                style == Style.TOKEN_IN_HEADER && hasMore ? next + ": " + cursor : "");
    }

    @Override
    public String toString() {
        return "%s by %s and %s at %s, cap %d, first page %d, %s, total '%s' and position '%s' in '%s'"
                .formatted(style, parameter, next, path, cap, firstPage, status, total, position, wrapper);
    }
}
