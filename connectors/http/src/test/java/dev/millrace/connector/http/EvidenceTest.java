package dev.millrace.connector.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.http.MockApi.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A listing has all rows, or fails, or warns. A mirror deletes only in the first case. */
class EvidenceTest {

    private static final String TWO_ROWS = "[{'id':1},{'id':2}]";

    private final MockApi api = new MockApi();

    @AfterEach
    void stop() {
        api.close();
    }

    private void serve(String body) {
        api.answers = call -> Reply.of(200, body.replace("ROWS", TWO_ROWS));
    }

    private FakeSource mirror(String path, String... settings) {
        var source = new FakeSource(api.url(path), settings);
        source.settings.put("mirror.enable", "true");
        return source;
    }

    /** Returns some of the rows from 1 to 5. */
    private static List<String> rows(int from, int count) {
        return IntStream.rangeClosed(1, 5)
                .skip(from)
                .limit(count)
                .mapToObj(id -> "{'id':" + id + "}")
                .toList();
    }

    private static void assertDoubt(FakeSource source, String reason) {
        assertThat(source.warnings).singleElement().asString().contains("deletes no row", reason);
        assertThat(source.deletes()).isFalse();
    }

    private static void assertWhole(FakeSource source) {
        assertThat(source.warnings).isEmpty();
        assertThat(source.deletes()).isTrue();
    }

    @Nested
    class WithStatus202 {

        @ParameterizedTest
        @ValueSource(strings = {"[]", "[{'id':1}]"})
        void a_mirror_deletes_none_until_that_status_is_called_harmless(String unfinished) throws Exception {
            var source = mirror("/");
            serve("ROWS");
            source.list();
            api.answers = call -> Reply.of(202, unfinished);

            source.list();
            assertDoubt(source, "status 202");

            source.settings.put("http.ignore", "202");
            source.list();
            assertWhole(source);
        }

        @Test
        void an_answer_without_a_list_is_requested_again() throws Exception {
            var source = mirror("/");
            api.answers = call -> api.calls.size() < 3 ? Reply.of(202, "{}") : Reply.of(200, TWO_ROWS);

            assertThat(source.list()).containsExactly("id=1", "id=2");
            assertWhole(source);
        }
    }

    @Nested
    class WithAPartialResult {

        private static final String WHOLE = "{'state':'green','timed_out':false,'_shards':{'failed':0},'hits':ROWS}";

        private final FakeSource source = mirror("/", "http.paging.type", "none");

        @Test
        void a_count_of_failures_leaves_a_doubt_until_it_is_called_harmless() throws Exception {
            serve(WHOLE);
            source.list();
            assertWhole(source);

            serve(WHOLE.replace(":0", ":1"));
            source.list();
            assertDoubt(source, "_shards.failed");

            source.settings.put("http.ignore", "_shards");
            source.list();
            assertWhole(source);
        }

        @Test
        void a_count_of_failures_without_rows_fails_the_listing() throws Exception {
            serve(WHOLE);
            source.list();

            serve(WHOLE.replace(":0", ":3").replace("ROWS", "[]"));
            assertThatThrownBy(source::list).hasMessageContaining("_shards.failed");
        }

        @Test
        void a_first_answer_is_doubted_and_does_not_pass_for_a_good_one() throws Exception {
            serve(WHOLE.replace("false", "true"));
            assertThat(source.list()).hasSize(2);
            assertDoubt(source, "timed_out");

            serve(WHOLE);
            source.list();
            assertWhole(source);
        }
    }

    @Nested
    class WithAListAsTheAnswer {

        @Test
        void a_place_of_the_rows_within_its_items_is_doubted() throws Exception {
            var source = mirror("/", "http.rows", "labels");
            serve("[{'id':1,'labels':[{'id':7}]},{'id':2,'labels':[]}]");

            assertThat(source.list()).hasSize(2);
            assertDoubt(source, "not their field labels");
        }

        @Test
        void a_place_that_no_item_has_changes_nothing() throws Exception {
            var source = mirror("/", "http.rows", "data");
            serve("ROWS");

            assertThat(source.list()).containsExactly("id=1", "id=2");
            assertWhole(source);
        }
    }

    @Nested
    class WithAKeyOnTwoPages {

        private static final String FIRST = "{'data':[{'id':1,'land':'DE'},{'id':2,'land':'DE'}],'next_cursor':'b'}";
        private static final String SECOND = "{'data':[{'id':2,'land':'FR'},{'id':3,'land':'FR'}],'next_cursor':null}";

        @Test
        void two_rows_that_both_stay_are_doubted() throws Exception {
            var source = mirror("/");
            api.answers = call -> Reply.of(200, call.parameter("cursor") == null ? FIRST : SECOND);

            assertThat(source.list()).hasSize(3);
            assertDoubt(source, "same key");
        }

        @Test
        void a_row_that_has_changed_and_moved_is_usual() throws Exception {
            var source = mirror("/");
            api.answers = call -> Reply.of(
                    200,
                    call.parameter("cursor") != null
                            ? SECOND
                            : api.calls.size() == 1 ? FIRST : FIRST.replace("'id':2", "'id':4"));

            assertThat(source.list()).hasSize(3);
            assertWhole(source);
        }

        @Test
        void an_outage_after_the_last_page_leaves_the_doubt() throws Exception {
            var source = mirror("/");
            api.answers = call -> api.calls.size() > 2
                    ? Reply.of(500, "")
                    : Reply.of(200, call.parameter("cursor") == null ? FIRST : SECOND);

            assertThat(source.list()).hasSize(3);
            assertDoubt(source, "same key");
        }
    }

    @Nested
    class AfterGoodAnswers {

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                {'status':'success','data':ROWS}  | {'status':'error','message':'Too fast','data':[]} | message, status
                {'errcode':0,'data':ROWS}         | {'errcode':45009,'data':null}                     | errcode
                {'erfolg':true,'data':ROWS}       | {'erfolg':false,'data':[]}                        | erfolg
                {'data':ROWS}                     | {'rate_limited':true,'data':[]}                   | rate_limited
                {'faults':[],'data':ROWS}         | {'faults':[{'text':'busy'}],'data':[]}            | faults
                {'r':{'h':{'code':'00'},'b':{'items':ROWS}}} | {'r':{'h':{'code':'22'},'b':{'items':[]}}} | r.h.code
                """)
        void an_empty_answer_that_differs_fails_until_its_fields_are_called_harmless(
                String good, String error, String places) throws Exception {
            var source = mirror("/");
            serve(good);
            source.list();
            serve(error);
            source.settings.put("http.attempts.max", "1");

            assertThatThrownBy(source::list).hasMessageFindingMatch("ones in " + places + ",|no list of rows");

            source.settings.put("http.ignore", places);
            serve(error.replace("null", "[]"));
            assertThat(source.list()).isEmpty();
            assertWhole(source);
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "{'status':'ok','took':7,'request_id':'abc','count':0,'data':[]}",
                    "{'status':'ok','generated':'2026-06-02','cached':true,'data':[]}",
                    "[]"
                })
        void an_empty_answer_like_them_empties_a_mirror(String empty) throws Exception {
            var source = mirror("/");
            serve("{'status':'ok','took':0,'request_id':'def','count':2,'generated':'2026-06-01','data':ROWS}");
            source.list();
            serve(empty);

            assertThat(source.list()).isEmpty();
            assertWhole(source);
        }

        @Test
        void an_answer_with_rows_that_differs_deletes_none_however_often_it_comes() throws Exception {
            var source = mirror("/");
            serve("{'state':'complete','data':ROWS}");
            source.list();
            serve("{'state':'partial','data':[{'id':1}]}");
            for (int i = 0; i < 3; i++) {
                assertThat(source.list()).containsExactly("id=1");
                assertDoubt(source, "since state in an answer");
            }

            serve("{'state':'complete','data':[{'id':1}]}");
            source.list();
            assertWhole(source);
        }

        @Test
        void an_error_on_the_second_page_is_not_the_end() {
            api.answers = call -> Reply.of(
                    200,
                    call.parameter("cursor") == null
                            ? "{'errcode':0,'errmsg':'ok','next_cursor':'b2','data':" + TWO_ROWS + "}"
                            : "{'errcode':45009,'errmsg':'api freq out of limit','data':null}");

            assertThatThrownBy(new FakeSource(api.url("/"))::list).hasMessageContaining("errcode, errmsg");
        }

        @Test
        void the_list_of_an_error_is_not_taken_for_rows() throws Exception {
            var source = mirror("/", "key.fields", "");
            serve("{'data':ROWS}");
            source.list();
            serve("{'details':[{'text':'a'},{'text':'b'}]}");

            assertThatThrownBy(source::list).hasMessageContaining("no rows at data");
        }

        @ParameterizedTest
        @ValueSource(strings = {"{'ok':false,'error':'ratelimited'}", "{'fehler':'zu schnell'}"})
        void an_error_does_not_become_the_row_of_a_child(String error) throws Exception {
            var source = new FakeSource(
                    api.url("/presence?user={id}"), "parent.http.url", api.url("/users"), "http.rows", ".");
            source.settings.put("key.fields", "parent_id");
            api.answers = call ->
                    Reply.of(200, call.url().getPath().equals("/users") ? TWO_ROWS : "{'ok':true,'presence':'on'}");
            assertThat(source.list()).hasSize(2);
            api.answers = call -> Reply.of(200, call.url().getPath().equals("/users") ? TWO_ROWS : error);

            assertThatThrownBy(source::list).hasMessageContaining("may tell a failure");
            assertThat(source.records).hasSize(2);
        }

        @Test
        void the_error_of_a_parent_does_not_empty_the_mirror_of_its_children() throws Exception {
            var source =
                    mirror("/teams/{id}/users", "parent.http.url", api.url("/teams"), "key.fields", "parent_id,id");
            serve("{'status':'ok','data':ROWS}");
            assertThat(source.list()).hasSize(4);
            serve("{'status':'down','data':[]}");

            assertThatThrownBy(source::list).hasMessageContaining("ones in status");
        }

        @Test
        void the_answers_of_children_may_name_their_parent() throws Exception {
            api.answers = call -> Reply.of(
                    200,
                    call.url().getPath().equals("/teams")
                            ? "[{'name':'red'},{'name':'blue'},{'name':'grey'}]"
                            : "{'team':'%s','users':%s}"
                                    .formatted(
                                            call.parameter("team"),
                                            call.parameter("team").equals("blue") ? TWO_ROWS : "[]"));
            var source = mirror("/users?team={name}", "parent.http.url", api.url("/teams"));

            assertThat(source.list()).hasSize(2);
            assertWhole(source);
        }
    }

    @Nested
    class WithoutGoodAnswers {

        @Test
        void an_empty_answer_with_unknown_words_deletes_nothing() throws Exception {
            var source = mirror("/");
            serve("{'status':'error','data':[]}");

            assertThat(source.list()).isEmpty();
            assertDoubt(source, "since status in an answer");
        }

        @Test
        void a_verification_fails_at_a_doubt() {
            var source = mirror("/");
            source.settings.putAll(
                    new HttpSourceConnector().settingsToReread(source.settings).orElseThrow());
            serve("{'status':'error','data':[]}");

            assertThatThrownBy(source::list).hasMessageContaining("since status in an answer");
        }
    }

    @Nested
    class OnePage {

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                {'meta':{'resume':'abc'},'items':ROWS}  | meta.resume
                {'weiter':'dDI=','items':ROWS}          | weiter
                {'gesamt':5,'items':ROWS}               | gesamt
                {'numPages':3,'items':ROWS}             | numPages
                {'fertig':false,'items':ROWS}           | fertig
                {'suite':'/?t=a','items':ROWS}          | suite
                {'ab':'b','items':[{'id':'a'},{'id':'b'}]} | ab
                """)
        void a_field_that_may_lead_on_is_named_until_the_user_decides(String body, String place) throws Exception {
            serve(body);
            var source = mirror("/");
            assertThat(source.list()).hasSize(2);
            assertDoubt(source, "though " + place + " in the answer");

            for (var decided : List.of(mirror("/", "http.ignore", place), mirror("/", "http.paging.type", "none"))) {
                decided.list();
                assertWhole(decided);
            }
        }

        @Test
        void so_is_the_field_that_the_user_has_misspelt() throws Exception {
            serve("{'meta':{'resume':'t2'},'items':ROWS}");
            var source = mirror("/", "http.paging.field", "meta.resume_at", "http.paging.parameter", "from");

            source.list();
            assertDoubt(source, "meta.resume in the answer");
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "ROWS",
                    "{'status':'success','title':'All our items','version':'1.2','count':2,'items':ROWS}",
                    "{'kind':'drive#fileList','incompleteSearch':false,'etag':'a1','files':ROWS}",
                    "{'ok':true,'cache_ts':1780272000,'members':ROWS}",
                    "{'gesamt':5,'has_more':false,'items':ROWS}"
                })
        void usual_fields_raise_no_warning(String body) throws Exception {
            serve(body);
            var source = mirror("/");

            assertThat(source.list()).hasSize(2);
            assertWhole(source);
        }

        @ParameterizedTest
        @CsvSource({"page,1,2", "page,0,2", "offset,0,1"})
        void a_list_that_is_cut_without_a_sign_is_read_whole(String parameter, int first, int step) throws Exception {
            api.answers = call -> Reply.of(200, rows((call.number(parameter, first) - first) * step, 2));
            var source = mirror("/?limit=100");

            assertThat(source.list()).hasSize(5);
            assertWhole(source);
        }

        @Test
        void an_api_without_pages_is_asked_for_one_only_when_its_length_changes() throws Exception {
            serve("ROWS");
            var source = mirror("/");
            source.list();
            source.list();

            assertThat(api.calls)
                    .extracting(call -> call.url().toString())
                    .containsExactly("/", "/?page=2&offset=2", "/");
        }

        @Test
        void a_list_that_grows_beyond_its_one_page_is_noticed_at_the_cost_of_one_request() throws Exception {
            var source = mirror("/");
            api.answers =
                    call -> Reply.of(200, rows(2 * call.number("page", 1) - 2, call.number("page", 1) == 1 ? 2 : 0));
            source.list();
            api.calls.clear();
            source.list();
            assertThat(api.calls).hasSize(2);

            api.answers = call -> Reply.of(200, rows(2 * call.number("page", 1) - 2, 2));
            assertThat(source.list()).hasSize(5);
        }

        @Test
        void an_api_with_other_rows_at_each_request_has_no_pages() throws Exception {
            api.answers = call -> Reply.of(200, "[{'id':1%d},{'id':2%<d}]".formatted(api.calls.size()));

            assertThat(mirror("/").list()).containsExactly("id=11", "id=21");
        }

        @Test
        void a_usual_limit_is_a_doubt_unless_the_api_has_given_more() throws Exception {
            var source = mirror("/");
            for (int length : List.of(100, 101, 100)) {
                serve(IntStream.range(0, length).boxed().toList().toString().replaceAll("\\d+", "{'id':$0}"));
                source.list();
                if (source.records.size() == 100) {
                    assertDoubt(source, "its 100 rows may be the API's limit");
                } else {
                    assertWhole(source);
                }
            }
        }

        @Test
        void a_server_that_fails_at_the_probe_leaves_a_doubt() throws Exception {
            api.answers = call -> call.url().getQuery() == null ? Reply.of(200, TWO_ROWS) : Reply.of(500, "");
            var source = mirror("/");

            assertThat(source.list()).hasSize(2);
            assertDoubt(source, "a request for a second one has failed");
        }

        @Test
        void a_parameter_that_the_api_ignores_leaves_a_doubt() throws Exception {
            serve("{'page':1,'count':2,'items':ROWS}");
            var source = mirror("/");

            source.list();
            assertDoubt(source, "ignores the parameter page");
        }
    }

    @Nested
    class SeveralPages {

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                /                     | starting_after | {'has_more':MORE,'data':ROWS}
                /                     | continue       | {'metadata':{'continue':NEXT},'items':ROWS}
                /                     | cursor         | {'facets':{'tags':['a'],'has_more':false},'items':ROWS,'next_cursor':NEXT}
                /?start=2020&end=2025 | offset         | {'offset':AT,'items':ROWS}
                """)
        void all_rows_arrive(String path, String parameter, String body) throws Exception {
            api.answers = call -> {
                int at = call.number(parameter, 0);
                return Reply.of(
                        200,
                        body.replace("MORE", at < 3 ? "1" : "0")
                                .replace("NEXT", at < 3 ? "'t" + (at + 2) + "'" : "null")
                                .replace("AT", Integer.toString(at))
                                .replace("ROWS", rows(at, 2).toString()));
            };
            var source = mirror(path);

            assertThat(source.list()).hasSize(5);
            assertWhole(source);
        }

        @Test
        void a_numbered_link_gets_back_the_filter_that_it_has_lost() throws Exception {
            api.answers = call -> Reply.of(
                    200,
                    rows(2 * call.number("page", 1) - 2, 2),
                    call.parameter("page") == null ? "Link: </items?page=2>; rel=next" : "");

            mirror("/items?state=in%20work").list();

            assertThat(api.calls.get(1).url()).hasToString("/items?page=2&state=in%20work");
        }

        @ParameterizedTest
        @ValueSource(ints = {0, 1})
        void described_pages_may_begin_with_either_number(int first) throws Exception {
            api.answers = call -> Reply.of(200, rows(2 * (call.number("page", first) - first), 2));
            var source = mirror("/", "http.paging.type", "page");

            assertThat(source.list()).hasSize(5);
            assertWhole(source);
        }

        @ParameterizedTest
        @ValueSource(strings = {"page=1", "offset=0"})
        void a_mirror_reads_past_a_page_whose_rows_are_all_hidden_now(String start) throws Exception {
            var source = mirror("/?" + start);
            for (int hidden : List.of(-1, 2)) {
                api.answers = call -> {
                    int from = call.number("offset", 2 * call.number("page", 1) - 2);
                    return Reply.of(200, rows(from, from == hidden ? 0 : 2));
                };
                assertThat(source.list()).hasSize(hidden < 0 ? 5 : 3);
                assertWhole(source);
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"page=1", "offset=0"})
        void a_first_listing_reads_past_an_empty_page_and_later_ones_past_several(String start) throws Exception {
            var source = new FakeSource(api.url("/?" + start));
            for (List<Integer> shown : List.of(List.of(0, 2), List.of(0, 4))) {
                api.answers = call -> {
                    int from = call.number("offset", call.number("page", 1) - 1);
                    return Reply.of(200, rows(from, shown.contains(from) ? 1 : 0));
                };
                assertThat(source.list()).contains("id=" + (shown.get(1) + 1));
            }
        }

        @Test
        void pages_that_overlap_without_a_key_leave_a_doubt() throws Exception {
            api.answers = call -> Reply.of(200, rows(Math.max(0, 2 * call.number("page", 1) - 3), 2));
            var source = mirror("/?page=1", "key.fields", "");

            source.list();
            assertDoubt(source, "Rows may be doubled");
        }

        @Test
        void a_short_page_that_leads_to_itself_is_the_last() throws Exception {
            api.answers = call -> Reply.of(
                    200,
                    "{'next_page':'/?since=2','data':" + rows(call.number("since", 0), 2 - call.number("since", 0) / 2)
                            + "}");
            var source = mirror("/");

            assertThat(source.list()).hasSize(3);
            assertWhole(source);
        }
    }

    @Test
    void an_empty_list_beside_an_unknown_one_leaves_a_doubt() throws Exception {
        serve("{'total':2,'tickets':[],'warnings':[],'users':ROWS}");
        var source = mirror("/search");

        source.list();
        assertDoubt(source, "may belong in the empty list tickets;");
    }

    @Test
    void a_cut_connection_within_a_row_leaves_a_doubt() throws Exception {
        serve("{'data':{'issues':{'totalCount':1,'nodes':[{'id':1,'labels':{'pageInfo':{'hasNextPage':true}}}]}}}");
        var source = mirror("/", "http.body", "{\"query\": \"{ issues { totalCount } }\"}");

        source.list();
        assertDoubt(source, "the field labels of a row has further pages");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'data':[1],'has_more':FLAG}", "[{'taxes':{'items':[1],'hasMore':FLAG}}]"})
    void a_cut_list_within_a_row_leaves_a_doubt_until_it_is_called_harmless(String lines) throws Exception {
        String answer = "[{'id':1,'paid':true,'lines':" + lines + "}]";
        var source = mirror("/");
        serve(answer.replace("FLAG", "false"));
        source.list();
        assertWhole(source);

        serve(answer.replace("FLAG", "true"));
        assertThat(source.list()).hasSize(1);
        assertDoubt(source, "the field lines of a row has further pages");

        source.settings.put("http.ignore", "lines");
        source.list();
        assertWhole(source);
    }

    @Test
    void an_envelope_with_the_key_leaves_a_doubt_until_the_place_of_the_rows_is_named() throws Exception {
        serve("{'jsonrpc':'2.0','id':7,'result':ROWS}");
        var source = mirror("/");

        assertThat(source.list()).hasSize(1);
        assertDoubt(source, "its list result have the key too");

        source.settings.put("http.rows", ".");
        source.list();
        assertWhole(source);
    }
}
