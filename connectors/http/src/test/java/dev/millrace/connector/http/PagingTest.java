package dev.millrace.connector.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.http.MockApi.Reply;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The mocks follow the public manuals of the APIs that they are named after. */
class PagingTest {

    private static final int SIZE = 5;

    enum Api {
        GITHUB,
        STRIPE,
        SLACK,
        JIRA,
        DJANGO,
        GOOGLE,
        GITLAB,
        ODATA,
        AIRTABLE,
        HEADER_CURSOR,
        NUMBERED
    }

    private final MockApi api = new MockApi();
    private final List<Integer> ids =
            new CopyOnWriteArrayList<>(IntStream.range(1000, 1033).boxed().toList());

    @AfterEach
    void stop() {
        api.close();
    }

    private Reply page(Api kind, MockApi.Call call) {
        int from = switch (kind) {
            case GITHUB, GITLAB, DJANGO, NUMBERED -> (call.number("page", 1) - 1) * SIZE;
            case JIRA -> call.number("startAt", 0);
            case ODATA -> call.number("$skip", 0);
            case STRIPE -> after(call.number("starting_after", 0));
            case SLACK, HEADER_CURSOR -> after(call.number("cursor", 0));
            case GOOGLE -> after(call.number("pageToken", 0));
            case AIRTABLE -> after(call.number("offset", 0));
        };
        List<String> rows = ids.stream()
                .skip(from)
                .limit(SIZE)
                .map(id -> "{'id':" + id + "}")
                .toList();
        boolean more = from + SIZE < ids.size();
        String cursor = more ? "c+" + ids.get(from + SIZE - 1) + "=" : "";
        int next = from / SIZE + 2;
        return switch (kind) {
            case GITHUB ->
                Reply.of(
                        200,
                        rows,
                        "Link: <?page=1>; rel=\"first\""
                                + (more ? ", <?labels=a,b&page=" + next + ">; rel=\"next\"" : ""));
            case GITLAB -> Reply.of(200, rows, "X-Next-Page: " + (more ? next : ""), "X-Total: " + ids.size());
            case HEADER_CURSOR -> Reply.of(200, rows, "X-Next-Cursor: " + cursor);
            case STRIPE -> ok("{'object':'list','url':'/v1/things','has_more':%s,'data':%s}".formatted(more, rows));
            case SLACK ->
                ok("{'ok':true,'members':%s,'response_metadata':{'next_cursor':'%s'}}".formatted(rows, cursor));
            case JIRA -> ok("{'startAt':%d,'maxResults':5,'total':%d,'issues':%s}".formatted(from, ids.size(), rows));
            case DJANGO ->
                ok("{'count':%d,'next':%s,'results':%s}"
                        .formatted(ids.size(), more ? "'" + api.url("/things?page=" + next) + "'" : null, rows));
            case GOOGLE -> ok("{'nextPageToken':'%s','files':%s}".formatted(cursor, rows));
            case ODATA ->
                ok("{%s'value':%s}"
                        .formatted(more ? "'@odata.nextLink':'things?$skip=" + (from + SIZE) + "'," : "", rows));
            case AIRTABLE -> ok("{'records':%s,'offset':'%s'}".formatted(rows, cursor));
            case NUMBERED ->
                ok("{'page':%d,'total_pages':%d,'things':%s}"
                        .formatted(next - 1, (ids.size() + SIZE - 1) / SIZE, rows));
        };
    }

    private int after(int id) {
        return (int) ids.stream().filter(each -> each <= id).count();
    }

    private static Reply ok(String body) {
        return Reply.of(200, body);
    }

    private List<String> expected() {
        return ids.stream().filter(id -> id >= 1000).map(id -> "id=" + id).toList();
    }

    @ParameterizedTest
    @EnumSource
    void loses_and_doubles_no_row_under_rate_limits_cut_answers_and_kills(Api kind) throws Exception {
        var random = new Random(kind.name().hashCode());
        api.answers = call -> switch (random.nextInt(9)) {
            case 0 -> Reply.of(429, "", "Retry-After: 6");
            case 1 -> Reply.of(502, "<html>");
            case 2 -> Reply.of(MockApi.CUT, "[]");
            case 3 -> ok("[{'id':1}");
            default -> page(kind, call);
        };
        var source = new FakeSource(api.url("/things"), "http.rate", "0.2");
        for (int rows : List.of(5, 15)) {
            source.isKilled = () -> source.records.size() >= rows;
            assertThatThrownBy(source::list).isInstanceOf(CancellationException.class);
        }
        source.isKilled = () -> false;
        source.list();

        assertThat(source.rows()).isEqualTo(expected());
    }

    @ParameterizedTest
    @EnumSource
    void a_usual_api_raises_no_warning_at_any_length(Api kind) throws Exception {
        api.answers = call -> page(kind, call);
        var source = new FakeSource(api.url("/things"), "mirror.enable", "true");
        for (int length : List.of(0, 3, SIZE, 33, 2 * SIZE, SIZE, 1, 0)) {
            ids.clear();
            IntStream.range(1000, 1000 + length).forEach(ids::add);

            assertThat(source.list()).isEqualTo(expected());
            assertThat(source.warnings).as("%d rows", length).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void finds_the_rows_that_deletes_move_to_earlier_pages(Api kind) throws Exception {
        api.answers = call -> {
            ids.remove(0);
            return page(kind, call);
        };

        assertThat(new FakeSource(api.url("/things")).list())
                .doesNotHaveDuplicates()
                .containsAll(expected());
    }

    @ParameterizedTest
    @EnumSource
    void drops_the_rows_that_inserts_move_to_later_pages(Api kind) throws Exception {
        api.answers = call -> {
            for (int i = 0; i < (api.calls.size() == 2 ? SIZE : 1); i++) {
                ids.add(0, ids.get(0) - 1);
            }
            return page(kind, call);
        };

        assertThat(new FakeSource(api.url("/things")).list())
                .doesNotHaveDuplicates()
                .containsAll(expected());
    }

    @Test
    void finds_a_row_that_a_delete_and_an_insert_move_past_both_readings() throws Exception {
        api.answers = call -> {
            if (api.calls.size() == 2) {
                ids.remove(0);
            } else if (api.calls.size() > 2 && call.number("page", 1) == 1 && ids.get(0) != 999) {
                ids.add(0, 999);
            }
            return page(Api.GITHUB, call);
        };

        assertThat(new FakeSource(api.url("/things")).list())
                .doesNotHaveDuplicates()
                .containsAll(expected());
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_page_in_the_middle_is_not_taken_for_the_end(Api kind) {
        api.answers = call -> page(kind, call).body().contains(":1017}") ? Reply.of(404, "") : page(kind, call);

        assertThatThrownBy(new FakeSource(api.url("/things"))::list).hasMessageFindingMatch("404|tells");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a>; title=\"b, <c>; rel=next\"; rel=self, <go>; rel=next",
                "<a>; title=\"rel=next\", <go>; title=\"\\\";<\"; hidden; REL = \"last Next\"",
                "<a>; rel=prev; rel=next, <b>; rel=next-archive,<go>;rel=next",
                "<a>; anchor=\"/b\"; rel=next, </go>; rel=next"
            })
    void follows_only_the_link_whose_relation_is_next(String links) throws Exception {
        api.answers =
                call -> Reply.of(200, "[{'id':'" + call.url() + "'}]", api.calls.size() == 1 ? "Link: " + links : "");

        assertThat(new FakeSource(api.url(""), "http.auth.api.key", "k", "http.auth.parameter", "k").list())
                .containsExactly("id=/?k=k", "id=/go?k=k");
    }

    @Test
    void a_row_that_comes_twice_does_not_stand_for_a_missing_one() throws Exception {
        var source = new FakeSource(api.url("/"));
        List<String> pages = List.of("{'id':1},{'id':2}", "{'id':2},{'id':4}", "");
        api.answers = call -> ok("{'total':4,'items':[%s]}".formatted(pages.get(call.number("offset", 0) / 2)));

        assertThatThrownBy(source::list).hasMessageContaining("3 of the 4 rows");
    }

    @Test
    void settings_override_the_search() throws Exception {
        api.answers = call -> ok("{'data':[],'a':{'b':[{'id':%d}],'go':%s}}"
                .formatted(call.number("from", 1), call.parameter("from") == null ? "'x7'" : null));

        assertThat(new FakeSource(
                                api.url("/"),
                                "http.rows",
                                "a.b",
                                "http.paging.field",
                                "a.go",
                                "http.paging.parameter",
                                "from")
                        .list())
                .containsExactly("id=1", "id=7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'data':[{'id':1}],'next_cursor':'same'}       | repeats an earlier one
            {'data':[{'id':1}],'next':'/?n=CALL'}          | repeats an earlier one
            {'data':[],'next':'/?n=CALL'}                  | has no end
            {'data':[{'id':CALL}],'next':'/?n=CALL'}       | has no end
            {'data':[],'has_more':true}                    | tells of further rows
            {'data':[{'id':1}],'total_count':9}            | 1 of the 9 rows
            {'data':[],'errors':[{'message':'timeout'}]}   | timeout
            {'ok':false,'members':[]}                      | tells a failure
            {'message':'maintenance'}                      | maintenance
            <html>Log in</html>                            | HTML
            {'users':[{'id':1}],'teams':[{'id':2}]}        | users, teams
            [{'id':1,'a':1},{'id':1,'a':2}]                | the same key
            [{'name':1}]                                   | the key needs it
            """)
    void a_listing_that_may_lack_rows_fails(String body, String reason) {
        api.answers = call -> ok(body.replace("CALL", Integer.toString(api.calls.size())));

        assertThatThrownBy(new FakeSource(api.url("/"), "mirror.enable", "true", "http.paging.max", "20")::list)
                .hasMessageContaining(reason);
    }
}
