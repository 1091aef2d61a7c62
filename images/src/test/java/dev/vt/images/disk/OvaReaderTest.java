package dev.vt.images.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarWriter;
import dev.vt.kernel.Digests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class OvaReaderTest {
    private static final String DISK = "the content of the disk";
    private static final String OVF = """
            <?xml version="1.0"?>
            <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
                      xmlns:rasd="urn:rasd" xmlns:vmw="urn:vmw">
              <References><File ovf:id="file1" ovf:href="web%20disk.vmdk"/></References>
              <DiskSection><Disk ovf:diskId="disk1" ovf:fileRef="file1"/></DiskSection>
              <VirtualSystem><VirtualHardwareSection>
                <Item><rasd:ResourceType>3</rasd:ResourceType><rasd:VirtualQuantity>2</rasd:VirtualQuantity></Item>
                <Item>
                  <rasd:AllocationUnits>byte * 2^20</rasd:AllocationUnits>
                  <rasd:ResourceType>4</rasd:ResourceType><rasd:VirtualQuantity>3072</rasd:VirtualQuantity>
                </Item>
                <vmw:Config vmw:key="firmware" vmw:value="efi"/>
              </VirtualHardwareSection></VirtualSystem>
            </Envelope>""";
    private static final String MANIFEST = "SHA256(web.ovf)= " + Digests.sha256Hex(OVF.getBytes(ISO_8859_1))
            + "\r\nSHA2-256 (web disk.vmdk) = " + Digests.sha256Hex(DISK.getBytes(ISO_8859_1)) + "\r\n";
    private static final Ovf SETTINGS = new Ovf("web%20disk.vmdk", 2, 3L << 30, "uefi");

    private String received = "";

    @Test
    void readsTheDiskAndTheSettingsInAnyOrder() throws IOException {
        assertThat(read(tar("web.ovf", OVF, "web.mf", MANIFEST, "web disk.vmdk", DISK)))
                .isEqualTo(SETTINGS);
        assertThat(received).isEqualTo(DISK);
        assertThat(read(tar("./._web disk.vmdk", "?", "./web disk.vmdk", DISK, "./web.ovf", OVF, "./web.mf", MANIFEST)))
                .isEqualTo(SETTINGS);
        assertThat(received).isEqualTo(DISK);
    }

    @Test
    void decompressesTheDisk() throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
            out.write(DISK.getBytes(ISO_8859_1));
        }
        read(tar("web.ovf", OVF, "web disk.vmdk", gzip.toString(ISO_8859_1)));
        assertThat(received).isEqualTo(DISK);
        assertRefused(
                "damaged",
                "web.ovf",
                OVF,
                "web disk.vmdk",
                gzip.toString(ISO_8859_1).substring(0, 20));
    }

    @Test
    void readsTheDialectOfVirtualBoxAndTheDefaultConfiguration() {
        String ovf = OVF.replace("byte * 2^20", "MegaBytes")
                .replaceFirst("<vmw:Config.*", "<Firmware type=\"BIOS\"/>")
                .replaceFirst("<VirtualSystem><VirtualHardwareSection>", """
                        <DeploymentOptionSection>
                          <Configuration ovf:id="small"/><Configuration ovf:id="large" ovf:default="true"/>
                        </DeploymentOptionSection>$0
                        <Item ovf:configuration="small"><ResourceType>3</ResourceType><VirtualQuantity>1</VirtualQuantity></Item>
                        <Item ovf:configuration="large"><ResourceType>3</ResourceType><VirtualQuantity>8</VirtualQuantity></Item>""");
        assertThat(Ovf.parse(ovf.getBytes(ISO_8859_1))).isEqualTo(new Ovf("web%20disk.vmdk", 8, 3L << 30, "bios"));
    }

    @Test
    void refusesWhatDoesNotMatchTheManifest() throws IOException {
        assertRefused("web disk.vmdk does not match", "web.ovf", OVF, "web.mf", MANIFEST, "web disk.vmdk", "other");
        assertRefused("web disk.vmdk does not match", "web.ovf", OVF, "web disk.vmdk", "other", "web.mf", MANIFEST);
        assertRefused("web.ovf does not match", "web.ovf", OVF + " ", "web.mf", MANIFEST, "web disk.vmdk", DISK);
        assertRefused("MD5", "web.ovf", OVF, "web.mf", "MD5(web.ovf)= 00", "web disk.vmdk", DISK);
    }

    @Test
    void refusesAnythingButOneDiskInsideTheArchive() throws IOException {
        String second = "<Disk ovf:fileRef=\"file2\"/></DiskSection>";
        assertRefused("has 2 disks", "web.ovf", OVF.replace("</DiskSection>", second));
        assertRefused("parent", "web.ovf", OVF.replace("ovf:diskId", "ovf:parentRef"));
        assertRefused("does not contain", "web.ovf", OVF.replace("web%20disk.vmdk", "/srv/other.vmdk"));
        assertRefused("does not contain", "other.vmdk", DISK, "web.ovf", OVF);
        assertRefused("without an OVF", "web disk.vmdk", DISK);
        assertRefused("DOCTYPE", "web.ovf", OVF.replace("<Envelope", "<!DOCTYPE a [<!ENTITY b 'c'>]><Envelope"));
        byte[] whole = tar("web.ovf", OVF, "web disk.vmdk", DISK.repeat(1000));
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length / 2))).hasMessageContaining("truncated");
    }

    private void assertRefused(String cause, String... files) throws IOException {
        byte[] archive = tar(files);
        assertThatThrownBy(() -> read(archive))
                .isInstanceOf(DiskException.class)
                .hasMessageContaining(cause);
    }

    private Ovf read(byte[] archive) throws IOException {
        received = "";
        return OvaReader.read(
                new ByteArrayInputStream(archive), disk -> received = new String(disk.readAllBytes(), ISO_8859_1));
    }

    /** @param files names, each followed by its content */
    private static byte[] tar(String... files) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarWriter tar = new TarWriter(archive)) {
            for (int i = 0; i < files.length; i += 2) {
                byte[] content = files[i + 1].getBytes(ISO_8859_1);
                tar.write(TarEntry.file(files[i], 0644, content.length), new ByteArrayInputStream(content));
            }
        }
        return archive.toByteArray();
    }
}
