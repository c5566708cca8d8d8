"""boto3 uploads and downloads a folder's large file in parts, with default settings."""
import boto3

s3 = boto3.client('s3')
s3.create_bucket(Bucket='transfers')
s3.upload_file('tree/large.bin', 'transfers', 'large.bin')
s3.copy({'Bucket': 'transfers', 'Key': 'large.bin'}, 'transfers', 'copy.bin')
s3.download_file('transfers', 'copy.bin', 'back.bin')
assert open('back.bin', 'rb').read() == open('tree/large.bin', 'rb').read()
assert s3.get_object(Bucket='transfers', Key='large.bin', Range='bytes=10-19')['Body'].read() == open('back.bin', 'rb').read()[10:20]
s3.delete_objects(Bucket='transfers', Delete={'Objects': [{'Key': 'large.bin'}, {'Key': 'copy.bin'}]})
s3.delete_bucket(Bucket='transfers')
