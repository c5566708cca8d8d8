package dev.kelpfs.spring;

import dev.kelpfs.embedded.EmbeddedKelp;
import io.awspring.cloud.autoconfigure.core.AwsConnectionDetails;
import java.net.URI;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Points all Spring Cloud AWS clients at the {@link EmbeddedKelp} bean, if there is one, overriding the application's
 * properties:
 *
 * <pre>{@code
 * @TestConfiguration
 * static class Servers {
 *     @Bean
 *     EmbeddedKelp kelp() {
 *         return EmbeddedKelp.start("photos");
 *     }
 * }
 * }</pre>
 *
 * <p>Kelp stops when the application context closes.
 */
@AutoConfiguration
@ConditionalOnClass(AwsConnectionDetails.class)
@ConditionalOnBean(EmbeddedKelp.class)
public class KelpConnection {
    @Bean
    AwsConnectionDetails kelpConnectionDetails(EmbeddedKelp kelp) {
        return new AwsConnectionDetails() {
            @Override
            public URI getEndpoint() {
                return kelp.endpoint();
            }

            @Override
            public String getRegion() {
                return kelp.region();
            }

            @Override
            public String getAccessKey() {
                return kelp.accessKey();
            }

            @Override
            public String getSecretKey() {
                return kelp.secretKey();
            }
        };
    }
}
