package words;

import dev.millrace.streams.kafka.SpringBootTest;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;

/** An application for Kafka Streams. Only the bean beside it, from the docs, puts it on Millrace's engine. */
@SpringBootApplication
@EnableKafkaStreams
public class WordCountApplication {

    @Bean
    KStream<String, String> wordCounts(
            StreamsBuilder builder, @Value("${lines}") String in, @Value("${counts}") String out) {
        KStream<String, String> lines = builder.stream(in, Consumed.with(Serdes.String(), Serdes.String()));
        lines.flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(count -> count.toString())
                .to(out, Produced.with(Serdes.String(), Serdes.String()));
        return lines;
    }

    public static SpringBootTest.Application run(String... arguments) {
        var resources = new DefaultResourceLoader(WordCountApplication.class.getClassLoader());
        ConfigurableApplicationContext context =
                new SpringApplication(resources, WordCountApplication.class).run(arguments);
        StreamsBuilderFactoryBean factory = context.getBean(StreamsBuilderFactoryBean.class);
        return new SpringBootTest.Application() {
            @Override
            public KafkaStreams streams() {
                return factory.getKafkaStreams();
            }

            @Override
            public void stopStreams() {
                factory.stop();
            }

            @Override
            public void startStreams() {
                factory.start();
            }

            @Override
            public void close() {
                context.close();
            }
        };
    }
}
