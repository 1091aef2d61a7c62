# The smallest installer: a boot sector. Started from the CD, it copies itself to the first disk. Started from that disk, it waits
# for the pointer to move. It prints to the screen and to the first serial port.
        .code16
        cli
        xor %ax, %ax
        mov %ax, %ds
        mov %ax, %es
        mov %ax, %ss
        mov $0x7c00, %sp
        sti
        cld
        cmp $0x80, %dl                  # the drive that this sector came from
        je installed

        mov $0x0301, %ax                # write one sector
        mov $0x7c00, %bx
        mov $1, %cx
        mov $0x80, %dx
        int $0x13
        mov $copied, %si
        jnc finish
        mov $failed, %si
        jmp finish

installed:
        mov $booted, %si
        call print
        cli                             # the BIOS would otherwise take the mouse's bytes
        mov $0xa8, %al                  # enable the PS/2 mouse port
        out %al, $0x64
        mov $0xd4, %al                  # ask the mouse to report movement
        out %al, $0x64
        mov $0xf4, %al
        out %al, $0x60
        call read_mouse                 # its acknowledgement
        call read_mouse
        sti
        mov $moved, %si

finish: call print
1:      hlt
        jmp 1b

read_mouse:
        in $0x64, %al
        test $1, %al
        jz read_mouse
        mov %al, %ah
        in $0x60, %al
        test $0x20, %ah
        jz read_mouse
        ret

print:  lodsb
        test %al, %al
        jz 1f
        mov $0x3f8, %dx
        out %al, %dx
        mov $0x0e, %ah
        mov $7, %bx
        int $0x10
        jmp print
1:      ret

copied: .asciz "\r\nInstalled. Press Ctrl-Alt-Del.\r\n"
failed: .asciz "\r\nThe disk could not be written.\r\n"
booted: .asciz "\r\nBooted from the disk. Move the pointer.\r\n"
moved:  .asciz "The pointer moved.\r\n"

        .org 510
        .word 0xaa55
