package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProviderListingTest {
    @Test
    void onlyBouncyCastleListsProvidersAndItsSignedClassesLoadWithoutTheListing(@TempDir Path directory)
            throws Exception {
        List<URL> listings = Collections.list(getClass().getClassLoader().getResources(ProviderListing.ENTRY));
        assertThat(listings)
                .as("scripts/aot.sh must name every jar that lists providers")
                .singleElement()
                .asString()
                .contains("/bcprov-");
        URL original = ((JarURLConnection) listings.getFirst().openConnection()).getJarFileURL();
        Path jar = Files.copy(Path.of(original.toURI()), directory.resolve("bcprov.jar"));

        ProviderListing.remove(List.of(jar));
        ProviderListing.remove(List.of(jar));

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.findResource(ProviderListing.ENTRY)).isNull();
            assertThat(loader.loadClass("org.bouncycastle.util.Arrays").getSigners())
                    .isNotEmpty();
        }
    }
}
