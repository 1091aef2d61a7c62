<?php
// The app of the php image. A POST stores a note in MariaDB and in a file. Every request reports the state.
$db = new mysqli('db', 'notes', getenv('DB_PASSWORD'), 'notes');
$db->query('CREATE TABLE IF NOT EXISTS notes (body TEXT)');
$lock = fopen(__DIR__ . '/notes.lock', 'c');
$locked = !flock($lock, LOCK_EX | LOCK_NB);
if (isset($_POST['note']) && !$locked) {
    $db->execute_query('INSERT INTO notes VALUES (?)', [$_POST['note']]);
    file_put_contents(__DIR__ . '/note.new', $_POST['note']);
    rename(__DIR__ . '/note.new', __DIR__ . '/note.txt');
}
header('Content-Type: application/json');
echo json_encode([
    'title' => getenv('TITLE'),
    'notes' => array_column($db->query('SELECT DISTINCT body FROM notes ORDER BY body')->fetch_all(), 0),
    'locked' => $locked,
]);
