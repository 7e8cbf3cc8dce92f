package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.rows.contract.Library;
import java.io.File;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A URL such as {@code jdbc:duckdb:shop.duckdb;threads=8}, and the connection to it. */
record DuckDbUrl(String path, String settings) {
    /** A setting of our own, since the driver creates any missing file. */
    static final String MUST_EXIST = ";must_exist=true";

    /** Older drivers can't read the files of DuckDB 2, and may take an error for the end of a result. The pom has the same version. */
    static final Library DRIVER = new Library(
            "org.duckdb:duckdb_jdbc:2.0.0.1",
            "6cb8b0e0fc51b2e45aead2d2c1e1fd09dd10267db2966e69aaab0de67319f826",
            "org.duckdb.DuckDBDriver");

    /** DuckDB's own defaults take most of the machine, download extensions, read any file, and make files that DuckDB 1 can't open. */
    static final Map<String, String> DEFAULTS = Map.of(
            "memory_limit", "1GB",
            "threads", Integer.toString(Math.min(4, Runtime.getRuntime().availableProcessors())),
            "autoinstall_known_extensions", "false",
            "enable_external_access", "false",
            "storage_compatibility_version", "v1.0.0",
            "checkpoint_threshold", "128MB",
            "jdbc_stream_results", "true");

    private static final String HARMLESS = "(?i)|(memory_limit|threads|access_mode|storage_compatibility_version"
            + "|checkpoint_threshold|max_temp_directory_size|jdbc_stream_results|must_exist)=.*"
            + "|(autoinstall_known_extensions|enable_external_access)=false";

    static DuckDbUrl of(String url) {
        String start = url.split("[;?]", 2)[0];
        return new DuckDbUrl(start.replaceFirst(DuckDbDialect.PREFIX, "").trim(), url.substring(start.length()));
    }

    /** Returns false for a database in memory, and for one such as md:shop, which needs an extension. */
    boolean isFile() {
        return !path.matches("(?s)|:memory:.*|\\w{2,}:.*");
    }

    boolean canBeCreated() {
        File folder = new File(path).getAbsoluteFile().getParentFile();
        return !new File(path).exists() && folder != null && folder.isDirectory() && folder.canWrite();
    }

    @Nullable
    String runningCode() {
        for (String setting : settings.split("[;?]", -1)) {
            if (!setting.trim().matches(HARMLESS)) {
                return setting.split("=", 2)[0];
            }
        }
        return isFile() || path.indexOf(':') <= 0 ? null : path.substring(0, path.indexOf(':') + 1);
    }

    Connection connect(Login login) throws SQLException {
        DRIVER.require(DuckDbUrl.class);
        File file = new File(path);
        if (isFile() && !file.exists() && (settings.contains(MUST_EXIST) || !canBeCreated())) {
            throw new SQLException("there is no file " + path + "; correct the path, or create its folder");
        }
        Map<String, String> properties = new HashMap<>(DEFAULTS);
        if (file.isFile() && !file.canWrite()) {
            properties.put("access_mode", "READ_ONLY");
        }
        try {
            return login.open(login.driver(DRIVER.className()), login.url().replace(MUST_EXIST, ""), properties);
        } catch (LinkageError e) {
            throw new SQLException("DuckDB's native library can't run on this platform, or in java.io.tmpdir: " + e, e);
        }
    }
}
