package dev.millrace.connector.iceberg;

import dev.millrace.rows.contract.Library;
import java.util.List;

/** The jars that the plugin fetches at its first use. The pom names the same versions. */
final class IcebergLibraries {

    static final List<Library> ALL = List.of(
            new Library(
                    "org.apache.iceberg:iceberg-api:1.12.0",
                    "d476a6989edfe3882a47ce0eaa3e53df4d589ef5e7bd0a16ff113ae570bca8b6",
                    "org.apache.iceberg.Table"),
            new Library(
                    "org.apache.iceberg:iceberg-core:1.12.0",
                    "d3bbb331b7a907e134958d21ecccd91a736049e00768e07579ff60855bf28352",
                    "org.apache.iceberg.BaseTable"),
            new Library(
                    "org.apache.iceberg:iceberg-common:1.12.0",
                    "18a43330e3c5eb712a9bf88e8f70441971851400efb4646f0b6512ac40c5f357",
                    "org.apache.iceberg.common.DynClasses"),
            new Library(
                    "org.apache.iceberg:iceberg-bundled-guava:1.12.0",
                    "8d27e319e3bc28f7f86e7fbd59f6758bfaa1f78d72d9f76aa93ad1f7cbd3ba34",
                    "org.apache.iceberg.relocated.com.google.common.base.Joiner"),
            new Library(
                    "org.apache.iceberg:iceberg-parquet:1.12.0",
                    "fba0355f0d54bd68e21170e0e5f05632845d42ba346945017d2156e66297b85f",
                    "org.apache.iceberg.parquet.ParquetUtil"),
            new Library(
                    "com.github.ben-manes.caffeine:caffeine:3.3.1",
                    "1f916d052a3f8c0c10951f343f043f176ff2d3c2f9e380e15f0be673c5e67c48",
                    "com.github.benmanes.caffeine.cache.Caffeine"),
            new Library(
                    "org.roaringbitmap:RoaringBitmap:1.8.0",
                    "a7c5ceb08d58dcd8db8114c83312f41e05cf75f75b754654d087d0a0a3355430",
                    "org.roaringbitmap.RoaringBitmap"));

    private IcebergLibraries() {}

    static void require() {
        ALL.forEach(library -> library.requireInPlugin(IcebergLibraries.class));
    }
}
