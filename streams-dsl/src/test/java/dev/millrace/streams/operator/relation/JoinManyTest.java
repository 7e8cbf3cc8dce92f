package dev.millrace.streams.operator.relation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinManyTest {

    record Person(Integer city, String name) {}

    record Shop(Long city, String name) {}

    private static Topology topology(boolean joins) {
        var builder = new StreamsBuilder();
        KTable<Long, Person> people = builder.table("people", Long.class, Person.class);
        KTable<Long, Shop> shops = builder.table("shops", Long.class, Shop.class);
        if (joins) {
            people.joinMany(
                            shops,
                            (id, person) -> person.city(),
                            (id, shop) -> shop.city(),
                            (person, shop) -> person.name() + shop.name(),
                            Materialized.as("nearby"))
                    .toStream((pair, names) -> pair.left() + "/" + pair.right())
                    .to("pairs");
        }
        return builder.build();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void has_all_pairs_after_random_changes_and_crashes(int seed) {
        var random = new Random(seed);
        var people = new HashMap<Long, Person>();
        var shops = new HashMap<Long, Shop>();
        var pairs = new HashMap<String, String>();
        try (var driver = new TopologyDriver(topology(true), Map.of(), seed)) {
            driver.commitWhenTold();
            var toPeople = driver.createInputTopic("people", Long.class, Person.class);
            var toShops = driver.createInputTopic("shops", Long.class, Shop.class);
            var results = driver.createOutputTopic("pairs", String.class, String.class);
            for (int round = 0; round < 40; round++) {
                for (int change = 0; change < 20; change++) {
                    long id = random.nextInt(40);
                    Integer city = random.nextInt(9) == 0 ? null : random.nextInt(3);
                    String name = random.nextInt(5) == 0 ? null : "n" + random.nextInt(99);
                    if (random.nextBoolean()) {
                        toPeople.pipeInput(
                                id, people.compute(id, (key, old) -> name == null ? null : new Person(city, name)));
                    } else {
                        toShops.pipeInput(
                                id,
                                shops.compute(
                                        id,
                                        (key, old) -> name == null
                                                ? null
                                                : new Shop(city == null ? null : Long.valueOf(city), name)));
                    }
                }
                List.<Runnable>of(driver::crash, driver::rebalance, driver::commit)
                        .get(random.nextInt(3))
                        .run();
                driver.commit();
                results.readKeyValuesToList().forEach(result -> pairs.compute(result.key, (key, old) -> result.value));

                assertThat(pairs).isEqualTo(pairsOf(people, shops));
            }
        }
    }

    @Test
    void rows_that_are_logged_before_their_commit_can_change_within_it() {
        var random = new Random(1);
        var people = new HashMap<Long, Person>();
        var shops = new HashMap<Long, Shop>();
        var pairs = new HashMap<String, String>();
        try (var driver = new TopologyDriver(topology(true))) {
            driver.commitWhenTold();
            var toPeople = driver.createInputTopic("people", Long.class, Person.class);
            var toShops = driver.createInputTopic("shops", Long.class, Shop.class);
            var results = driver.createOutputTopic("pairs", String.class, String.class);
            for (long shop = 0; shop < 3; shop++) {
                for (int change = 0; change < 4_000; change++) {
                    long id = random.nextInt(5_000);
                    Person next = random.nextInt(9) == 0 ? null : new Person(random.nextInt(3), "n" + change);
                    toPeople.pipeInput(id, people.compute(id, (key, old) -> next));
                }
                driver.commit();
                driver.crash();
                toShops.pipeInput(shop, shops.computeIfAbsent(shop, city -> new Shop(city, "s")));
                driver.commit();
                results.readKeyValuesToList().forEach(result -> pairs.compute(result.key, (key, old) -> result.value));
                assertThat(pairs).isEqualTo(pairsOf(people, shops));
            }
        }
    }

    private static Map<String, String> pairsOf(Map<Long, Person> people, Map<Long, Shop> shops) {
        var pairs = new HashMap<String, String>();
        people.forEach((left, person) -> shops.forEach((right, shop) -> {
            if (person.city() != null && Objects.equals(shop.city(), (long) person.city())) {
                pairs.put(left + "/" + right, person.name() + shop.name());
            }
        }));
        return pairs;
    }

    @Test
    void joins_the_rows_that_the_tables_had_before_it_was_added() {
        try (var driver = new TopologyDriver(topology(false))) {
            driver.createInputTopic("people", Long.class, Person.class).pipeInput(1L, new Person(7, "a"));
            driver.createInputTopic("shops", Long.class, Shop.class).pipeInput(2L, new Shop(7L, "b"));

            driver.restartWith(topology(true));

            assertThat(driver.createOutputTopic("pairs", String.class, String.class)
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of("1/2", "ab"));
        }
    }
}
