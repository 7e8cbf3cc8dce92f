package dev.millrace.connector.parquet.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.MessageType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnHintsTest {

    @ParameterizedTest
    @CsvSource({
        "DuckDB,",
        "DuckDB version v1.4.3 (build 68d7555),",
        "DuckDB version v1.5.1 (build c5a1be0), NULL",
        "DuckDB version v1.10.0 (build 0), NULL",
        "parquet-cpp-arrow version 25.0.0, NULL"
    })
    void a_folder_named_null_is_null_only_for_the_writers_that_mean_it(String writer, String value) {
        var file = new FileMetaData(new MessageType("record", List.of()), Map.of(), writer);

        assertThat(new ColumnHints(new ParquetMetadata(file, List.of()), false, warning -> {}).folderValue("NULL"))
                .isEqualTo(value);
    }
}
