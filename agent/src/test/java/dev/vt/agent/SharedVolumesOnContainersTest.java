package dev.vt.agent;

class SharedVolumesOnContainersTest extends NodeWithSharedVolumes {
    @Override
    String driver() {
        return "container";
    }
}
