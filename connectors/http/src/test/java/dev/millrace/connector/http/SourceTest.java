package dev.millrace.connector.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.SettingsTable;
import dev.millrace.connector.http.MockApi.Reply;
import dev.millrace.connector.http.source.SourceConfig;
import dev.millrace.rows.contract.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceTest {

    private final MockApi api = new MockApi();

    @AfterEach
    void stop() {
        api.close();
    }

    private void serve(Object body) {
        api.answers = call -> Reply.of(200, body);
    }

    @Test
    void the_manual_has_its_settings() throws IOException {
        SettingsTable.assertUpToDate(Path.of("../../docs/connectors/http-source.md"), SourceConfig.definition());
    }

    @Test
    void a_further_listing_sends_only_new_and_changed_rows() throws Exception {
        var source = new FakeSource(api.url("/"));
        for (String state : List.of("a", "b", "b", "a")) {
            serve("[{'id':1,'s':'" + state + "'},{'id':2}]");
            source.list();
        }

        assertThat(source.rows()).containsExactly("id=1,s=a", "id=2", "id=1,s=b", "id=1,s=a");
    }

    @Test
    void equal_rows_without_a_key_all_arrive_once() throws Exception {
        var source = new FakeSource(api.url("/"), "key.fields", "");
        serve("[7, 7]");
        assertThat(source.list()).containsExactly("value=7", "value=7");
        serve("[7, 7, 7]");
        assertThat(source.list()).containsExactly("value=7");
    }

    @ParameterizedTest
    @CsvSource({
        "2026-05-01T12:00:00.5+02:00,2026-05-01T09:59:30Z,2026-05-01T09:59:00Z",
        "2099-01-01T00:00:00Z,2026-06-01T00:00:01Z,2026-05-31T23:59:00Z",
        "2026-05-01 12:00:00,2026-05-01 12:00:00,2026-05-01 11:59:00",
        "2026-05-01,2026-04-30,2026-04-30",
        "1811808000,1780272001,1780271940",
        "1811808000000,1780272001000,1780271940000",
        "20260501120500,20260501120500,20260501060500",
        "00000500,00000501,00000440",
        "1780000100,1780000090,1780000040",
        "1780000100000,1780000090000,1780000040000"
    })
    void the_cursor_looks_back_for_a_late_row_and_repeats_none(String newest, String late, String asked)
            throws Exception {
        var source = new FakeSource(
                api.url("/?since={cursor}&all=1"), "http.cursor.field", "at", "http.paging.type", "none");
        serve("[{'id':1,'at':'%s'}]".formatted(newest));
        source.list();
        serve("[{'id':1,'at':'%s'},{'id':2,'at':'%s'}]".formatted(newest, late));

        assertThat(source.list()).containsExactly("id=2,at=" + late);
        assertThat(api.calls).extracting(call -> call.parameter("since")).containsExactly(null, asked);
    }

    @Test
    void forgets_the_rows_before_the_cursor() throws Exception {
        var source = new FakeSource(api.url("/?since={cursor}"), "http.cursor.field", "id");
        api.answers = call -> Reply.of(
                200,
                IntStream.range(call.number("since", 0), 11_000)
                        .mapToObj(id -> "{'id':" + id + "}")
                        .toList());

        assertThat(source.list()).hasSize(11_000);
        assertThat(source.offsets.toString()).hasSizeLessThan(3_000);
        assertThat(source.list()).isEmpty();
    }

    @Test
    void children_have_their_parents_values_which_stay_data_in_the_url() throws Exception {
        api.answers = call -> Reply.of(
                200,
                call.url().getPath().equals("/teams") ? "[{'name':'a/b?c'},{'name':'d'},{'name':'d'}]" : "[{'id':1}]");
        var source = new FakeSource(
                api.url("/teams/{name}/users"), "parent.http.url", api.url("/teams"), "key.fields", "parent_name,id");

        assertThat(source.list()).containsExactly("id=1,parent_name=a/b?c", "id=1,parent_name=d");
        assertThat(api.calls).extracting(call -> call.url().toString()).contains("/teams/a%2Fb%3Fc/users");
        source.settings.put("key.fields", "id");
        assertThatThrownBy(source::list).hasMessageContaining("two parents");
    }

    @Test
    void a_parent_without_a_value_for_the_url_may_be_left_out() throws Exception {
        api.answers = call -> Reply.of(
                200, call.url().getPath().equals("/users") ? "[{'team':null},{'n':1},{'team':'a'}]" : "[{'id':1}]");
        var source = new FakeSource(api.url("/teams/{team}"), "parent.http.url", api.url("/users"));
        assertThatThrownBy(source::list).hasMessageContainingAll("field team", "http.skip.missing");

        source.settings.put("http.skip.missing", "true");
        assertThat(source.list()).containsExactly("id=1,parent_team=a");
        assertThat(source.warnings).isEmpty();
    }

    @Test
    void a_mirror_deletes_no_children_if_all_parents_are_left_out() throws Exception {
        serve("[{'team':'a'}]");
        var source = new FakeSource(api.url("/teams/{taem}"), "parent.http.url", api.url("/users"));
        source.settings.putAll(Map.of("http.skip.missing", "true", "mirror.enable", "true"));

        assertThat(source.list()).isEmpty();
        assertThat(source.warnings).singleElement().asString().contains("taem");
        assertThat(source.deletes()).isFalse();
    }

    @Test
    void numbers_keep_their_digits_and_a_malformed_row_is_set_aside() throws Exception {
        serve("[{'id':9007199254740993,'doc':{'n':0.00000010}},{'id':null}]");
        var source = new FakeSource(
                api.url("/"), "json.struct.fields", "", "malformed.rows", "dead-letter", "malformed.rows.topic", "bad");

        assertThat(source.list()).containsExactly("id=9007199254740993,doc={\"n\":0.00000010}", "{\"id\":null}");
        assertThat(source.records).extracting(SourceRecord::topic).containsExactly("rows", "bad");
    }

    @Test
    void the_values_of_an_object_are_rows_with_their_names() throws Exception {
        api.answers = call -> Reply.of(
                200,
                call.parameter("cursor") == null
                        ? "{'a':{'days':{'mon':{'next':'x'},'tue':{'_key':'own'}}},'next_cursor':'b'}"
                        : "{'a':{'days':{'wed':5}},'next_cursor':null}");
        var source = new FakeSource(api.url("/"), "http.rows", "a.days.*", "key.fields", "_key");

        assertThat(source.list()).containsExactly("next=x,_key=mon", "_key=tue,_key_=own", "_key=wed,value=5");
        assertThat(source.warnings).isEmpty();
    }

    @Test
    void describes_the_table_from_its_first_pages() {
        serve("{'data':[{'id':1,'note':null,'at':5}],'next':'/more'}");

        Table table = new HttpSourceConnector()
                .describe(new FakeSource(api.url("/"), "field.at.format", "epoch-s", "http.sample.pages", "1").settings)
                .get(0);

        assertThat(table.untyped()).containsExactly("note");
        assertThat(table.record().valueSchema().field("at").schema().name()).endsWith("Timestamp");
        assertThat(api.calls).hasSize(1);
    }
}
