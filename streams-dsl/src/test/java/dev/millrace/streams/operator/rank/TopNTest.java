package dev.millrace.streams.operator.rank;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Rank;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.serde.JsonSerde;
import dev.millrace.streams.testing.TestOutputTopic;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class TopNTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final Comparator<Score> HIGHEST_FIRST =
            comparingLong(Score::points).reversed();

    record Score(String league, long points) {}

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KTable<String, Score> scores = scoresOf(builder);
    private TopologyDriver driver;
    private TestOutputTopic<String, String> out;

    @Test
    void a_row_returns_when_a_leader_falls() {
        run(bestOfLeagues(scores, 2), "ada x 3", "bob x 2", "cy x 1");
        assertThat(after("ada x 0")).containsExactly("x#1=bob 2", "x#2=cy 1");
    }

    @Test
    void only_changed_ranks_are_sent() {
        run(bestOfLeagues(scores, 2), "ada x 5", "bob x 3");
        assertThat(after("cy x 1", "ada x 5")).isEmpty();
        assertThat(after("cy x 4")).containsExactly("x#2=cy 4");
    }

    @Test
    void a_rank_that_becomes_empty_is_deleted() {
        run(bestOfLeagues(scores, 2), "ada x 5", "bob x 3");
        assertThat(after("ada")).containsExactly("x#1=bob 3", "x#2=null");
    }

    @Test
    void a_row_that_moves_leaves_its_old_group() {
        run(bestOfLeagues(scores, 2), "ada x 5");
        assertThat(after("ada y 5")).containsExactlyInAnyOrder("x#1=null", "y#1=ada 5");
    }

    @Test
    void the_lower_key_wins_a_tie() {
        run(bestOfLeagues(scores, 2), "cy x 1", "bob x 1");
        assertThat(after("ada x 1")).containsExactly("x#1=ada 1", "x#2=bob 1");
    }

    @Test
    void changes_are_combined_until_a_commit() {
        run(bestOfLeagues(scores, 2), "ada x 5");
        driver.commitWhenTold();
        pipe("bob x 9", "cy x 7", "bob x 1", "cy x 2");
        driver.commit();
        assertThat(after()).containsExactly("x#2=cy 2");
    }

    @Test
    void the_ranks_of_the_whole_table_are_keyed_by_number() {
        scores.topN(2, HIGHEST_FIRST, Named.as("best"));
        run(bestOfLeagues(scores, 1), "ada x 1", "bob y 3", "cy z 2");
        var best = driver.<Integer, Ranked<String, Score>>getKeyValueStore("best");
        assertThat(best.get(2)).isEqualTo(new Ranked<>("cy", new Score("z", 2)));
        assertThat(best.get(3)).isNull();
    }

    @Test
    void the_result_can_be_filtered() {
        run(bestOfLeagues(scores, 3).filter((rank, row) -> row.value().points() > 2), "ada x 5", "bob x 3");
        assertThat(after("cy x 1", "bob x 2")).containsExactly("x#2=null");
    }

    @Test
    void a_stream_can_look_ranks_up_in_any_partition() {
        var best = bestOfLeagues(scores, 3);
        builder.stream("questions", Consumed.with(TEXT, Serdes.Integer()))
                .map((league, rank) -> KeyValue.pair(new Rank<>(league, rank), league))
                .join(best, (league, row) -> row.key())
                .selectKey((rank, player) -> "")
                .to("answers", Produced.with(TEXT, TEXT));
        run(best, "ada x 3", "bob x 2", "cy x 1");
        for (int rank = 1; rank <= 3; rank++) {
            driver.createInputTopic(
                            "questions", TEXT.serializer(), Serdes.Integer().serializer())
                    .pipeInput("x", rank);
        }
        assertThat(driver.createOutputTopic("answers", TEXT.deserializer(), TEXT.deserializer())
                        .readRecordsToList())
                .extracting(TestRecord::value)
                .containsExactly("ada", "bob", "cy");
    }

    @Test
    void the_result_can_be_joined_with_a_table() {
        KTable<Rank<String>, String> prizes = builder.stream("prizes", Consumed.with(TEXT, Serdes.Integer()))
                .map((league, rank) -> KeyValue.pair(new Rank<>(league, rank), "prize"))
                .toTable();
        run(bestOfLeagues(scores, 3).mapValues(row -> row).join(prizes, (row, prize) -> row));
        for (int rank = 1; rank <= 3; rank++) {
            driver.createInputTopic(
                            "prizes", TEXT.serializer(), Serdes.Integer().serializer())
                    .pipeInput("x", rank);
        }
        assertThat(after("ada x 3", "bob x 2", "cy x 1")).containsExactly("x#1=ada 3", "x#2=bob 2", "x#3=cy 1");
    }

    @Test
    void a_row_without_a_group_is_counted_and_not_ranked() {
        run(
                scores.topN(2, (player, score) -> score.league().equals("none") ? null : score.league(), HIGHEST_FIRST),
                "ada x 1");
        assertThat(after("ada none 1")).containsExactly("x#1=null");
        assertThat(driver.counters().droppedInvalid.sum()).isEqualTo(1);
    }

    @Test
    void a_size_below_one_is_refused() {
        assertThatThrownBy(() -> scores.topN(0, HIGHEST_FIRST))
                .hasMessage("The size of a topN is 0: set it to 1 to 100000.");
    }

    @Test
    void a_new_ranking_includes_the_rows_that_the_table_has() {
        driver = new TopologyDriver(builder.build(), Map.of(), 1);
        driver.commitWhenTold();
        for (int player = 0; player < 25_000; player++) {
            pipe("p" + player + " x " + player % 10_000);
        }
        driver.checkpoint();

        driver.restartWith(rankedTopology(3));
        driver.crash();
        pipe("p19999 y 1");
        driver.commit();

        out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
        assertThat(out.readKeyValuesToMap())
                .isEqualTo(Map.of("x#1", "p9999 9999", "x#2", "p19998 9998", "x#3", "p9998 9998", "y#1", "p19999 1"));
    }

    @Test
    void a_changed_size_adds_or_deletes_ranks() {
        run(bestOfLeagues(scores, 2), "ada x 3", "bob x 2", "cy x 1");
        driver.restartWith(rankedTopology(3));
        assertThat(after()).containsExactly("x#3=cy 1");
        driver.restartWith(rankedTopology(1));
        assertThat(after()).containsExactly("x#2=null", "x#3=null");
    }

    private static KTable<String, Score> scoresOf(StreamsBuilder builder) {
        return builder.table("scores", Consumed.with(TEXT, JsonSerde.of(Score.class)), Materialized.as("scores"));
    }

    private static KTable<Rank<String>, Ranked<String, Score>> bestOfLeagues(KTable<String, Score> scores, int size) {
        return scores.topN(size, (player, score) -> score.league(), HIGHEST_FIRST);
    }

    private static Topology rankedTopology(int size) {
        var builder = new StreamsBuilder();
        write(bestOfLeagues(scoresOf(builder), size));
        return builder.build();
    }

    private static void write(KTable<Rank<String>, Ranked<String, Score>> ranks) {
        ranks.mapValues(row -> row.key() + " " + row.value().points())
                .toStream((rank, row) -> rank.group() + "#" + rank.rank())
                .to("out", Produced.with(TEXT, TEXT));
    }

    private void run(KTable<Rank<String>, Ranked<String, Score>> ranks, String... rows) {
        write(ranks);
        driver = new TopologyDriver(builder.build(), Map.of(), 4);
        out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
        after(rows);
    }

    /** Returns the new output. */
    private List<String> after(String... rows) {
        pipe(rows);
        return out.readKeyValuesToList().stream()
                .map(each -> each.key + "=" + each.value)
                .toList();
    }

    /** Writes rows of player, league and points. A player alone is a deletion. */
    private void pipe(String... rows) {
        var in = driver.createInputTopic(
                "scores", TEXT.serializer(), JsonSerde.of(Score.class).serializer());
        for (String row : rows) {
            String[] words = row.split(" ", -1);
            in.pipeInput(words[0], words.length == 1 ? null : new Score(words[1], Long.parseLong(words[2])));
        }
    }
}
