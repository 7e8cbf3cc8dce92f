package dev.millrace.connector.excel;

import dev.millrace.connector.excel.config.ExcelConfig;
import dev.millrace.connector.excel.source.SheetRecords;
import dev.millrace.connector.excel.table.SheetTables;
import dev.millrace.connector.support.OneTaskSource;
import dev.millrace.rows.contract.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;

/** Reads each sheet of a workbook as a table, and then the rows that are added, exactly once. */
public final class ExcelSourceConnector extends OneTaskSource {

    /** Its validation also knows the settings that are named after a column. */
    @Override
    public ConfigDef config() {
        return new ConfigDef(ExcelConfig.definition()) {
            @Override
            public List<ConfigValue> validate(Map<String, String> settings) {
                ConfigDef all = ExcelConfig.definition();
                settings.keySet().stream()
                        .filter(ExcelConfig.OF_FIELD.asMatchPredicate())
                        .forEach(name -> all.define(
                                name, ConfigDef.Type.STRING, null, ConfigDef.Importance.LOW, "A setting of a column."));
                return all.validate(settings);
            }
        };
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        new ExcelConfig(settings);
        return settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return ExcelSourceTask.class;
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        var config = new ExcelConfig(settings);
        return SheetTables.of(config).stream()
                .map(table -> new SheetRecords(config, table).describe())
                .toList();
    }

    @Override
    public Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        return Optional.of(settings);
    }
}
