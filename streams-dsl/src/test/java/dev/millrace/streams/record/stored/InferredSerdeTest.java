package dev.millrace.streams.record.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.testing.TopologyDriver;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InferredSerdeTest {

    enum Status {
        OPEN,
        PAID {}
    }

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Cash() implements Payment {}

    private record Order(
            int id,
            @Nullable String note,
            Status status,
            Payment payment,
            List<BigDecimal> prices,
            Optional<Long> coupon) {}

    record Pair<A, B>(A first, B second) {}

    // Versions of one class. The names have the same length, so that a test can swap them in the bytes.
    record V1(int count, String name, Card removed, List<Integer> sizes, float ratio) {}

    record V2(double ratio, List<Long> sizes, @Nullable String added, String name, long count, int zero) {}

    record V3(String count) {}

    record K1(int id, String region) {}

    record K2(@Nullable String added, String region, long id) {}

    record K3(int id) {}

    private final StoredClasses classes = StoredClasses.ofCaller();
    private final InferredSerde keys = new InferredSerde(classes, true);
    private final InferredSerde values = new InferredSerde(classes, false);

    static Stream<Object> samples() {
        var overlap = ZonedDateTime.of(2024, 10, 27, 2, 30, 0, 0, ZoneId.of("Europe/Berlin"));
        return Stream.of(
                "",
                "Größe 😀",
                "\u0080",
                "half \uD83D",
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                Integer.MIN_VALUE,
                Short.MIN_VALUE,
                Byte.MIN_VALUE,
                true,
                '\uFFFF',
                -0.0,
                Double.NaN,
                9.8f,
                new BigDecimal("12.50"),
                new BigDecimal("-1E+400"),
                new BigDecimal("123456789012345678901234567890.000"),
                BigInteger.TWO.pow(200),
                new UUID(-1, 1),
                Instant.MIN,
                Instant.MAX,
                Duration.ofNanos(-1),
                LocalDate.MIN,
                LocalTime.MAX,
                LocalDateTime.MAX,
                OffsetDateTime.MIN,
                OffsetTime.MAX,
                overlap,
                overlap.withLaterOffsetAtOverlap(),
                overlap.getZone(),
                ZoneOffset.MIN,
                Period.of(1, -2, 3),
                Year.of(-5),
                YearMonth.of(2024, 2),
                MonthDay.of(2, 29),
                DayOfWeek.MONDAY,
                Status.PAID,
                Optional.empty(),
                Optional.of(1),
                Arrays.asList(1, null, "a"),
                Set.of(1L, 2L),
                Map.of("a", List.of(Status.OPEN)),
                KeyValue.pair("a", new Cash()),
                new Windowed<>(new Pair<>(1, "a"), new Window(0, 10)),
                new Order(7, null, Status.OPEN, new Card("1"), List.of(BigDecimal.ONE), Optional.of(3L)),
                new Order(0, "", Status.PAID, new Cash(), List.of(), Optional.empty()));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void reads_a_value_as_it_was_written(Object value) {
        var restarted = new InferredSerde(StoredClasses.ofCaller(), false);
        assertThat(read(restarted, write(values, value))).isEqualTo(value);
        assertThat(read(keys, write(keys, value))).isEqualTo(value);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void skips_a_removed_component_of_any_type(Object value) {
        record Old(Object gone, int id) {}
        record New(int id) {}
        assertThat(read(values, renamed(write(values, new Old(value, 5)), "$1Old", "$1New")))
                .isEqualTo(new New(5));
    }

    @Test
    @SuppressWarnings("JdkObsolete")
    void keeps_the_class_of_a_collection_that_an_aggregator_may_expect() {
        for (Object value : List.of(
                new ArrayList<>(),
                new LinkedList<>(),
                new ArrayDeque<>(),
                new HashSet<>(),
                new TreeSet<>(),
                new HashMap<>(),
                new TreeMap<>(),
                new byte[0])) {
            assertThat(read(values, write(values, value))).isInstanceOf(value.getClass());
        }
    }

    @Test
    void never_changes_the_stored_form() {
        assertThat(write(keys, "Größe")).isEqualTo("Größe".getBytes(StandardCharsets.UTF_8));
        assertThat(write(keys, List.of(-2L, 1, "a"))).asHexString().isEqualTo("8806837E9081810261");
        assertThat(write(keys, new Window(0, 1)))
                .asHexString()
                .endsWith("57696E646F77" + "8F55799F8380" + "B133FC008381" + "00");
    }

    @Test
    void sorts_whole_numbers_by_their_bytes() {
        List<Long> numbers = LongStream.concat(
                        LongStream.range(-300, 300),
                        LongStream.range(9, Long.SIZE)
                                .flatMap(bit ->
                                        LongStream.of(1L << bit, (1L << bit) - 1, -(1L << bit), -(1L << bit) - 1)))
                .sorted()
                .boxed()
                .toList();

        assertThat(numbers.stream()
                        .map(number -> write(keys, number))
                        .sorted(Arrays::compareUnsigned)
                        .map(bytes -> read(keys, bytes))
                        .toList())
                .isEqualTo(numbers);
    }

    @Test
    void gives_equal_keys_equal_bytes() {
        assertThat(write(keys, new LinkedHashSet<>(List.of("b", "a"))))
                .isEqualTo(write(keys, new TreeSet<>(List.of("a", "b"))));
        assertThat(write(keys, new TreeMap<>(Map.of(1, 2, 3, 4)).descendingMap()))
                .isEqualTo(write(keys, Map.of(1, 2, 3, 4)));
    }

    @Test
    void reads_a_value_after_components_were_added_removed_reordered_and_widened() {
        byte[] old = write(values, new V1(3, "a", new Card("1"), List.of(4), 0.5f));
        assertThat(read(values, renamed(renamed(old, "$V1", "$V2"), "$Card", "$Gone")))
                .isEqualTo(new V2(0.5, List.of(4L), null, "a", 3, 0));
    }

    @Test
    void keeps_the_bytes_of_a_key_after_components_were_added_reordered_and_widened() {
        assertThat(renamed(write(keys, new K1(1, "EU")), "$K1", "$K2")).isEqualTo(write(keys, new K2(null, "EU", 1)));
    }

    @Test
    void refuses_a_key_that_has_lost_a_component() {
        byte[] old = renamed(write(keys, new K1(1, "EU")), "$K1", "$K3");
        assertThatThrownBy(() -> read(keys, old)).hasMessageContaining("K3 has lost a component");
    }

    @Test
    void names_a_component_whose_type_has_changed() {
        byte[] old = renamed(write(values, new V1(3, "a", new Card("1"), List.of(), 0)), "$V1", "$V3");
        assertThatThrownBy(() -> read(values, old))
                .hasMessageStartingWith("V3.count: a stored Long does not fit the type String: change");
    }

    @Test
    void names_a_class_or_constant_that_is_gone() {
        assertThatThrownBy(() -> read(values, renamed(write(values, new Cash()), "$Cash", "$Gone")))
                .hasMessageContaining("$Gone is gone");
        assertThatThrownBy(() -> read(values, renamed(write(values, Status.OPEN), "OPEN", "LOST")))
                .hasMessageContaining("lacks the stored constant LOST");
    }

    @Test
    void loads_only_records_and_enums() {
        byte[] bytes = renamed(write(values, Month.MAY), "java.time.Month", "java.time.Clock");
        assertThatThrownBy(() -> read(values, bytes))
                .hasMessageContaining("java.time.Clock is gone, or is not a record or enum");
    }

    @Test
    void loads_classes_with_the_loader_of_the_job() throws Exception {
        URL tests = Cash.class.getProtectionDomain().getCodeSource().getLocation();
        try (var loader = new URLClassLoader(new URL[] {tests}, null)) {
            var ofJob = new InferredSerde(new StoredClasses(List.of(loader)), false);
            assertThat(read(ofJob, write(values, new Cash())).getClass().getClassLoader())
                    .isSameAs(loader);
        }
    }

    @Test
    void names_the_component_with_a_type_that_it_cannot_store() {
        assertThatThrownBy(() -> write(values, new Pair<>(1, new StringBuilder())))
                .hasMessageStartingWith("Pair.second: java.lang.StringBuilder is not a record");
    }

    @Test
    void refuses_a_list_that_contains_itself() {
        var list = new ArrayList<Object>();
        list.add(Optional.of(list));
        assertThatThrownBy(() -> write(values, list)).hasMessageContaining("levels deep");
    }

    @Test
    void serves_the_stores_and_repartition_topics_of_a_job_without_serdes() {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .map((key, value) -> KeyValue.pair(new K1(value.length(), "EU"), new Card(value)))
                .groupByKey()
                .aggregate(
                        ArrayList<Card>::new,
                        (key, card, cards) -> {
                            cards.add(card);
                            return cards;
                        },
                        Materialized.as("cards"));
        try (var driver = new TopologyDriver(builder.build(), Map.of(), 3)) {
            var in = driver.createInputTopic(
                    "in", Serdes.String().serializer(), Serdes.String().serializer());
            in.pipeInput("x", "a");
            driver.crash();
            in.pipeInput("y", "b");
            assertThat(driver.<K1, List<Card>>getKeyValueStore("cards").get(new K1(1, "EU")))
                    .containsExactly(new Card("a"), new Card("b"));
        }
    }

    private static byte[] write(InferredSerde serde, Object value) {
        return serde.serializer().serialize("topic", value);
    }

    private static Object read(InferredSerde serde, byte[] bytes) {
        return serde.deserializer().deserialize("topic", bytes);
    }

    private static byte[] renamed(byte[] bytes, String from, String to) {
        return new String(bytes, StandardCharsets.ISO_8859_1).replace(from, to).getBytes(StandardCharsets.ISO_8859_1);
    }
}
