package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ParquetArchiveIT {

    @Test
    void the_archive_has_a_folder_for_each_day_and_all_values(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Readme readme = Readme.of(terminal.resolve("examples/parquet-archive"));
            terminal.run(readme.command("bin/millrace run .*"));
            assertThat(terminal.run(readme.command("find .*")))
                    .isEqualTo(readme.outputs().get(0));

            terminal.run(readme.command("bin/millrace copy .*"));
            assertThat(
                            Sql.rows(
                                    "jdbc:sqlite:" + terminal.resolve("data/restored.db"),
                                    "SELECT concat_ws(' ', id, day, printf('%.2f', total), json_extract(lines, '$[0].count'), coupon) AS line FROM orders ORDER BY id"))
                    .extracting(row -> row.get("line"))
                    .containsExactly(
                            "9007199254740993 2026-03-01 48.00 40",
                            "9007199254740994 2026-03-02 950.50 1",
                            "9007199254740995 2026-03-01 6.10 5 SPRING");
        }
    }

    @Test
    void later_nested_fields_pass_through_the_registry(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            for (String line : List.of(
                    "{'a':{'x':1},'z':{'y':1},'n':null,'l':[],'m':[[1]]}",
                    "{'a':{'b':{'c':2}},'z':{'y':1.5},'n':{'o':1},'l':[{'k':3}],'m':[[1.5]]}")) {
                Files.writeString(
                        terminal.resolve("a.jsonl"),
                        line.replace('\'', '"') + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                terminal.run("bin/millrace copy a.jsonl lake --to-type parquet");
            }
            terminal.run("bin/millrace copy lake b.jsonl");
            assertThat(Files.readString(terminal.resolve("b.jsonl"))
                            .replace('"', '\'')
                            .lines())
                    .hasSize(2)
                    .anyMatch(
                            line -> line.contains("'b':{'c':2}},'z':{'y':1.5},'n':{'o':1},'l':[{'k':3}],'m':[[1.5]]"));
        }
    }

    @Test
    void a_second_file_is_announced_and_its_rows_are_read_last(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Files.writeString(terminal.resolve("day1.csv"), "id,state\n1,open\n");
            Files.writeString(terminal.resolve("day2.csv"), "id,state,bank\n1,paid,x\n");

            assertThat(terminal.run("bin/millrace copy 'day*.csv' lake/orders.parquet"))
                    .contains("orders.parquet goes on in orders-0-");

            terminal.run("bin/millrace copy lake shop.db --key id");
            assertThat(Sql.rows("jdbc:sqlite:" + terminal.resolve("shop.db"), "SELECT state FROM lake"))
                    .extracting(row -> row.get("state"))
                    .containsExactly("paid");
        }
    }
}
