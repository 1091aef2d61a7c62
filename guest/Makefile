# vt-init, its unit tests and its fuzz targets. `make` builds build/vt-init; see build.sh and test.sh.
OUT ?= build
WARNINGS := -std=gnu11 -D_GNU_SOURCE -Wall -Wextra -Werror -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wvla -Wformat=2
HARDENING := -fPIE -fstack-protector-strong -fcf-protection
# The kernel's headers, behind musl's own.
KERNEL_HEADERS := -idirafter /usr/include -idirafter /usr/include/$(shell gcc -print-multiarch)
CFLAGS := $(WARNINGS) $(HARDENING) -Os -g0 -ffunction-sections -fdata-sections -fmerge-all-constants -ffile-prefix-map=$(CURDIR)=.
# A static position-independent program. musl-gcc knows only the dynamic kind, so its start files are named here.
MUSL_LIB := $(firstword $(wildcard /usr/lib/$(shell uname -m)-linux-musl/ /usr/local/musl/lib/))
CRT_BEGIN := $(shell gcc -print-file-name=crtbeginS.o)
CRT_END := $(shell gcc -print-file-name=crtendS.o)
LDFLAGS := -static -nostartfiles -nodefaultlibs -Wl,-pie,--no-dynamic-linker,-z,text -Wl,-z,relro,-z,now,-z,noexecstack \
	-Wl,--gc-sections,--build-id=none -s
START := $(MUSL_LIB)rcrt1.o $(MUSL_LIB)crti.o $(CRT_BEGIN)
END := -Wl,--start-group -lc -lgcc -Wl,--end-group $(CRT_END) $(MUSL_LIB)crtn.o

SOURCES := $(filter-out src/main.c,$(sort $(wildcard src/*.c)))
OBJECTS := $(patsubst src/%.c,$(OUT)/obj/%.o,src/main.c $(SOURCES))
HEADERS := $(wildcard src/*.h)

SANITIZE := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer -g -O1
SANITIZED := $(patsubst src/%.c,$(OUT)/san/%.o,$(SOURCES))
TESTS := $(patsubst test/%.c,$(OUT)/test/%,$(wildcard test/*_test.c))
FUZZERS := $(patsubst fuzz/%.c,$(OUT)/fuzz/%,$(wildcard fuzz/*_fuzz.c))

all: $(OUT)/vt-init $(OUT)/vt-container

$(OUT)/vt-init: $(OBJECTS)
	musl-gcc $(CFLAGS) $(LDFLAGS) -o $@.new $(START) $^ $(END)
	mv $@.new $@

# The host's side of a container: dev.vt.runtime.container runs it.
$(OUT)/vt-container: $(patsubst container/%.c,$(OUT)/obj/container/%.o,$(sort $(wildcard container/*.c))) $(patsubst %,$(OUT)/obj/%.o,files mount_point net)
	musl-gcc $(CFLAGS) $(LDFLAGS) -o $@.new $(START) $^ $(END)
	mv $@.new $@

$(OUT)/obj/container/%.o: container/%.c $(wildcard container/*.h) $(HEADERS) Makefile
	@mkdir -p $(@D)
	musl-gcc $(CFLAGS) $(KERNEL_HEADERS) -c -o $@ $<

$(OUT)/obj/%.o: src/%.c $(HEADERS) Makefile
	@mkdir -p $(@D)
	musl-gcc $(CFLAGS) $(KERNEL_HEADERS) -c -o $@ $<

# The same sources with the sanitizers' eyes open, for the tests, the fuzz targets and a program like init itself.
$(OUT)/san/%.o: src/%.c $(HEADERS) Makefile
	@mkdir -p $(@D)
	clang $(WARNINGS) $(SANITIZE) -fsanitize=fuzzer-no-link -c -o $@ $<

$(OUT)/vt-init-asan: $(OUT)/san/main.o $(SANITIZED)
	clang $(SANITIZE) -o $@ $^

$(OUT)/test/%: test/%.c test/check.h $(SANITIZED)
	@mkdir -p $(@D)
	clang $(WARNINGS) $(SANITIZE) -Isrc -o $@ $< $(SANITIZED)

$(OUT)/fuzz/%: fuzz/%.c $(SANITIZED)
	@mkdir -p $(@D)
	clang $(WARNINGS) $(SANITIZE) -fsanitize=fuzzer -Isrc -o $@ $< $(SANITIZED)

$(OUT)/test/tree_test: container/tree_writer.c $(wildcard container/*.h)

tests: $(TESTS) $(OUT)/vt-init-asan
fuzzers: $(FUZZERS)

.SECONDARY:
.PHONY: all tests fuzzers
